package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.internal.feature.lock.ListLocks.ListedLock;
import dev.viewstamped.internal.feature.lock.LockCommands.ClaimLock;
import dev.viewstamped.internal.feature.lock.LockCommands.EndLease;
import dev.viewstamped.internal.feature.lock.LockCommands.FindClaim;
import dev.viewstamped.internal.feature.lock.LockCommands.FindRecalled;
import dev.viewstamped.internal.feature.lock.LockCommands.ReleaseLock;
import dev.viewstamped.internal.feature.lock.LockCommands.ReleaseLocks;
import dev.viewstamped.internal.feature.lock.LockCommands.RenewLock;
import dev.viewstamped.internal.feature.lock.LockCommands.RenewSession;
import dev.viewstamped.internal.feature.lock.LockCommands.UseLock;
import dev.viewstamped.internal.feature.lock.LockResponse.Outcome;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class LockTableTests {

	private static final UUID SHOP = new UUID(1, 1);

	private static final UUID DEPOT = new UUID(1, 2);

	private static final String JOB = "shedlock:report";

	private final ServiceReplica group = new ServiceReplica((state) -> new LockTable(state, Duration.ofSeconds(10)));

	private long opNumber;

	@BeforeEach
	void openSessions() {
		run(new RenewSession(SHOP, "shop:8080", 10_000, true));
		run(new RenewSession(DEPOT, "depot:8080", 10_000, true));
	}

	@Test
	void lockIsGrantedInRequestOrder() {
		assertThat(request(SHOP, 1, true)).isEqualTo(granted());
		assertThat(request(DEPOT, 1, true).outcome()).isEqualTo(Outcome.WAITING);
		assertThat(request(SHOP, 2, true).outcome()).isEqualTo(Outcome.WAITING);
		assertThat(request(DEPOT, 2, false).outcome()).isEqualTo(Outcome.REFUSED);
		assertThat(release(SHOP, 1)).isTrue();
		assertThat(find(DEPOT, 1)).isEqualTo(granted());
		assertThat(find(SHOP, 2).outcome()).isEqualTo(Outcome.WAITING);
		assertThat(release(DEPOT, 1)).isTrue();
		assertThat(find(SHOP, 2)).isEqualTo(granted());
		assertThat(locks()).singleElement()
			.isEqualTo(new ListedLock("stock", "shop:8080", "thread", this.opNumber, Instant.EPOCH, true, 10_000, 0));
	}

	@Test
	void onlyReleaseWithoutACallerOrAWaiterMayBeDelayed() {
		request(SHOP, 1, true);
		request(DEPOT, 1, true);
		run(new ReleaseLocks(List.of(new LockRequestId(SHOP, 1), new LockRequestId(SHOP, 2))));
		assertThat(this.group.awaited).as("with a waiter").isTrue();
		run(new ReleaseLocks(List.of(new LockRequestId(DEPOT, 1))));
		assertThat(this.group.awaited).as("without a waiter").isFalse();
		request(DEPOT, 2, true);
		assertThat(this.group.awaited).as("a claim").isTrue();
		release(DEPOT, 2);
		assertThat(this.group.awaited).as("with a caller").isTrue();
	}

	@Test
	void fencingTokenIsGrantTime() {
		this.group.clockOffsetNanos = 1_800_000_000_000_000_000L;
		request(SHOP, 1, true);
		request(DEPOT, 1, true);
		release(SHOP, 1);
		assertThat(find(DEPOT, 1))
			.isEqualTo(new LockResponse(Outcome.GRANTED, 1_800_000_000_000_000L + this.opNumber, this.opNumber, false));
	}

	@Test
	void fencingTokensIncreaseWhenClockGoesBackwards() {
		long first = request(SHOP, 1, true).fencingToken();
		release(SHOP, 1);
		this.group.clockOffsetNanos = -2000;
		assertThat(request(SHOP, 2, true).fencingToken()).isEqualTo(first + 1);
	}

	@Test
	void fullStateLimitsNewRequestsToReserveButAllowsRenewals() {
		this.group.quotaBytes = 1;
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> {
			for (long number = 1; number < 10_000; number++) {
				run(new ClaimLock(new LockRequestId(SHOP, number), "lock" + number, "thread", false, false, 0));
			}
		}).satisfies((ex) -> assertThat(ex.getReason()).isEqualTo(Reason.STATE_FULL));
		assertThat(locks()).hasSizeGreaterThan(500);
		for (long number = 1; number <= 10; number++) {
			assertThat(run(new RenewLock(new LockRequestId(SHOP, number), 1, 60_000, true, false))).isTrue();
		}
		assertThat(run(new RenewSession(SHOP, "shop:8080", 10_000, false))).isTrue();
		assertThat(release(SHOP, 11)).isTrue();
	}

	@Test
	void cancelledRequestLeavesNoState() {
		request(SHOP, 1, true);
		request(DEPOT, 1, true);
		assertThat(release(DEPOT, 1)).isFalse();
		release(SHOP, 1);
		assertThat(locks()).isEmpty();
	}

	@Test
	void requestThatArrivesAfterItsCancellationIsRejected() {
		assertThat(release(SHOP, 2)).isFalse();
		assertThat(request(SHOP, 2, true).outcome()).isEqualTo(Outcome.LATE);
		assertThat(request(SHOP, 3, true)).isEqualTo(granted());
		long granted = this.opNumber;
		assertThat(request(SHOP, 3, true)).as("the same request again")
			.isEqualTo(new LockResponse(Outcome.GRANTED, granted, granted, false));
	}

	@Test
	void cachedLockIsRecalled() {
		run(new ClaimLock(new LockRequestId(SHOP, 1), "stock", "thread", true, true, 0));
		assertThat(request(DEPOT, 1, false).outcome()).isEqualTo(Outcome.RECALLING);
		assertThat(find(SHOP, 1).outcome()).isEqualTo(Outcome.WANTED);
		assertThat(this.group.query(new FindRecalled(SHOP, List.of(), 0))).containsExactly(1L);
		run(new UseLock(new LockRequestId(SHOP, 1)));
		assertThat(this.group.query(new FindRecalled(SHOP, List.of(), 0))).isEmpty();
		assertThat(find(DEPOT, 1).outcome()).isEqualTo(Outcome.WAITING);
		assertThat(find(SHOP, 1).outcome()).isEqualTo(Outcome.GRANTED);
	}

	@Test
	void expiredSessionLosesAllOfItsRequests() {
		for (int i = 1; i <= 1200; i++) {
			run(new ClaimLock(new LockRequestId(SHOP, i), "stock-" + i, "thread", true, true, 0));
		}
		run(new ClaimLock(new LockRequestId(DEPOT, 1), "stock-1200", "thread", true, true, 0));
		long renewed = renewed(SHOP);
		run(new RenewSession(SHOP, "shop:8080", 10_000, false));
		assertThat(run(new EndLease(LockRequestId.ofSession(SHOP), renewed))).isFalse();
		assertThat(locks()).as("the lease was renewed in the meantime").hasSize(1200);
		renewed = renewed(SHOP);
		assertThat(run(new EndLease(LockRequestId.ofSession(SHOP), renewed))).isTrue();
		assertThat(run(new RenewSession(SHOP, "shop:8080", 10_000, true))).isFalse();
		assertThat(request(SHOP, 1201, true).outcome()).isEqualTo(Outcome.NO_SESSION);
		assertThat(run(new EndLease(LockRequestId.ofSession(SHOP), renewed))).isTrue();
		assertThat(run(new EndLease(LockRequestId.ofSession(SHOP), renewed))).isFalse();
		assertThat(find(DEPOT, 1)).isEqualTo(granted());
		assertThat(locks()).hasSize(1);
	}

	@Test
	void lockWithExpiredExplicitLeaseIsHeldUntilContended() {
		requestWithLease(SHOP, 1, 5000);
		run(new EndLease(new LockRequestId(SHOP, 1), this.opNumber));
		assertThat(run(new RenewLock(new LockRequestId(SHOP, 1), 1, 7000, false, false)))
			.as("no other process requested the lock")
			.isTrue();
		run(new EndLease(new LockRequestId(SHOP, 1), this.opNumber));
		assertThat(run(new RenewLock(new LockRequestId(SHOP, 1), 1, 7000, false, false))).as("the request arrives late")
			.isFalse();
		assertThat(request(DEPOT, 1, false)).isEqualTo(granted());
		assertThat(run(new RenewLock(new LockRequestId(SHOP, 1), 2, 7000, false, false))).isFalse();
		assertThat(release(SHOP, 1)).isFalse();
	}

	@Test
	void lockWithExplicitLeaseOutlivesItsSession() {
		requestWithLease(SHOP, 1, 5000);
		long granted = this.opNumber;
		run(new EndLease(LockRequestId.ofSession(SHOP), 0));
		assertThat(request(DEPOT, 1, true).outcome()).isEqualTo(Outcome.WAITING);
		run(new EndLease(new LockRequestId(SHOP, 1), granted));
		assertThat(find(DEPOT, 1)).isEqualTo(granted());
	}

	@Test
	void explicitLeaseDoesNotStartBeforeHolderLearnsOfGrant() {
		request(SHOP, 1, true);
		requestWithLease(DEPOT, 1, 5000);
		release(SHOP, 1);
		run(new EndLease(LockRequestId.ofSession(DEPOT), 0));
		assertThat(locks()).as("no holder is left to release the lock").isEmpty();
	}

	@Test
	void delayedReleaseFreesLockWhenLeaseExpires() {
		request(SHOP, 1, true);
		run(new RenewLock(new LockRequestId(SHOP, 1), 1, 3000, true, false));
		long releasedAt = this.opNumber;
		run(new EndLease(LockRequestId.ofSession(SHOP), 0));
		assertThat(request(DEPOT, 1, false).outcome()).isEqualTo(Outcome.REFUSED);
		run(new EndLease(new LockRequestId(SHOP, 1), releasedAt));
		assertThat(locks()).isEmpty();
	}

	@Test
	void delayedReleaseFreesLockOnTimeWithoutLeaseWatch() {
		request(SHOP, 1, true);
		run(new RenewLock(new LockRequestId(SHOP, 1), 1, LeaseDeadline.leaseMillisForDelay(Duration.ofHours(23)), true,
				false));
		this.group.runTimer(this.opNumber += TimeUnit.HOURS.toMicros(23) - 1000);
		assertThat(locks()).hasSize(1);
		this.group.runTimer(this.opNumber += 10_000);
		assertThat(locks()).isEmpty();
	}

	@Test
	void jobLockEndsOnTimeWithoutLeaseWatchAfterItsHolderIsKilled() {
		requestForHours(JOB, 23);
		run(new EndLease(LockRequestId.ofSession(SHOP), renewed(SHOP)));
		assertLockEndsAfterHours(23);
	}

	@Test
	void jobLockOfAStoppedHolderEndsOnTimeAfterItsLastExtension() {
		requestForHours(JOB, 6);
		passHours(5);
		run(new RenewLock(new LockRequestId(SHOP, 1), 1, TimeUnit.HOURS.toMillis(9), false, false));
		passHours(4);
		run(new RenewLock(new LockRequestId(SHOP, 1), 2, TimeUnit.HOURS.toMillis(3), false, false));
		assertThat(locks()).singleElement().extracting(ListedLock::leaseMillis).isEqualTo(TimeUnit.HOURS.toMillis(3));
		passHours(1);
		run(new EndLease(LockRequestId.ofSession(SHOP), 0));
		assertLockEndsAfterHours(2);
	}

	@Test
	void jobLockOutlastsAClockStepUntilItsHolderIsGone() {
		requestForHours(JOB, 6);
		passHours(7);
		assertThat(locks()).hasSize(1);
		run(new EndLease(LockRequestId.ofSession(SHOP), renewed(SHOP)));
		this.group.runTimer(++this.opNumber);
		assertThat(locks()).isEmpty();
	}

	@Test
	void jobLockOutlastsAClockStepThatCostsItsHolderTheSession() {
		requestForHours(JOB, 6);
		run(new EndLease(LockRequestId.ofSession(SHOP), EndLease.LOST));
		assertThat(run(new RenewSession(SHOP, "shop:8080", 10_000, false))).isFalse();
		passHours(7);
		assertThat(locks()).hasSize(1);
	}

	@Test
	void jobLockEndsOnTimeOnceAHolderThatHadLostItsSessionIsGone() {
		requestForHours(JOB, 6);
		run(new EndLease(LockRequestId.ofSession(SHOP), EndLease.LOST));
		passHours(2);
		run(new EndLease(LockRequestId.ofSession(SHOP), renewed(SHOP)));
		assertLockEndsAfterHours(4);
	}

	@Test
	void jobLockEndsOnTimeOnceAHolderThatExtendedItWithoutASessionIsGone() {
		requestForHours(JOB, 6);
		run(new EndLease(LockRequestId.ofSession(SHOP), renewed(SHOP)));
		passHours(1);
		run(new RenewLock(new LockRequestId(SHOP, 1), 1, TimeUnit.HOURS.toMillis(9), false, false));
		run(new EndLease(LockRequestId.ofSession(SHOP), renewed(SHOP)));
		assertLockEndsAfterHours(9);
	}

	@Test
	void jobLockOutlastsAClockStepOnceItsSilentHolderHasReturned() {
		requestForHours(JOB, 6);
		run(new EndLease(LockRequestId.ofSession(SHOP), renewed(SHOP)));
		run(new EndLease(LockRequestId.ofSession(SHOP), EndLease.LOST));
		passHours(7);
		assertThat(locks()).hasSize(1);
	}

	@Test
	void extensionByAHolderThatWasCutOffKeepsTheJobLock() {
		requestForHours(JOB, 6);
		run(new EndLease(LockRequestId.ofSession(SHOP), renewed(SHOP)));
		run(new RenewLock(new LockRequestId(SHOP, 1), 1, TimeUnit.HOURS.toMillis(9), false, false));
		passHours(7);
		assertThat(locks()).hasSize(1);
	}

	@Test
	void delayedReleaseOfAJobLockGetsNoSecondTimer() {
		requestForHours(JOB, 23);
		run(new RenewLock(new LockRequestId(SHOP, 1), 1, TimeUnit.HOURS.toMillis(20), true, false));
		run(new EndLease(LockRequestId.ofSession(SHOP), 0));
		this.group.runTimer(this.opNumber += TimeUnit.MINUTES.toMicros(20 * 60 + 30));
		assertThat(locks()).hasSize(1);
	}

	@Test
	void extensionWhoseTimeIsUnknownCountsFromTheEndOfTheSession() {
		requestForHours(JOB, 6);
		// Format 1 may have any extension like this one, which follows its grant
		// at once
		run(new RenewLock(new LockRequestId(SHOP, 1), 1, TimeUnit.HOURS.toMillis(6), false, false));
		passHours(7);
		run(new EndLease(LockRequestId.ofSession(SHOP), 0));
		assertLockEndsAfterHours(6);
	}

	@Test
	void otherLockDoesNotEndByTheTimeOfTheGroup() {
		requestForHours("stock", 6);
		run(new EndLease(LockRequestId.ofSession(SHOP), renewed(SHOP)));
		passHours(7);
		assertThat(locks()).hasSize(1);
	}

	@Test
	void ordinaryRunOfAJobLeavesNoTimer() {
		requestForHours(JOB, 6);
		release(SHOP, 1);
		assertThat(this.group.service().snapshot().mapNames()).noneMatch((map) -> map.startsWith("vr.timer"));
	}

	private void requestForHours(String lock, int hours) {
		run(new ClaimLock(new LockRequestId(SHOP, 1), lock, "thread", false, false, TimeUnit.HOURS.toMillis(hours)));
	}

	private void passHours(int hours) {
		this.group.runTimer(this.opNumber += TimeUnit.HOURS.toMicros(hours));
	}

	private void assertLockEndsAfterHours(int hours) {
		this.group.runTimer(this.opNumber += TimeUnit.HOURS.toMicros(hours) - 1000);
		assertThat(locks()).hasSize(1);
		this.group.runTimer(this.opNumber += 2000);
		assertThat(locks()).isEmpty();
	}

	@Test
	void forcedReleaseAppliesOnlyToGivenFencingToken() {
		request(SHOP, 1, true);
		long seen = this.opNumber;
		request(DEPOT, 1, true);
		assertThat(run(new BreakLock("stock", seen))).isTrue();
		assertThat(find(DEPOT, 1)).isEqualTo(granted());
		assertThat(run(new BreakLock("stock", seen))).isFalse();
		assertThat(find(SHOP, 1).outcome()).isEqualTo(Outcome.NONE);
	}

	private <R> R run(Command<R> command) {
		return Objects.requireNonNull(this.group.run(++this.opNumber, command));
	}

	private LockResponse request(UUID session, long number, boolean waits) {
		return run(new ClaimLock(new LockRequestId(session, number), "stock", "thread", waits, false, 0));
	}

	private void requestWithLease(UUID session, long number, long leaseMillis) {
		run(new ClaimLock(new LockRequestId(session, number), "stock", "thread", true, false, leaseMillis));
	}

	private boolean release(UUID session, long number) {
		return run(new ReleaseLock(new LockRequestId(session, number)));
	}

	/** Return the expected response for a lock that the latest command granted. */
	private LockResponse granted() {
		return new LockResponse(Outcome.GRANTED, this.opNumber, this.opNumber, false);
	}

	private LockResponse find(UUID session, long number) {
		return Objects.requireNonNull(this.group.query(new FindClaim(new LockRequestId(session, number), 0)));
	}

	private long renewed(UUID session) {
		return Objects.requireNonNull(this.group.query(LockWorld.ALL_LEASES))
			.stream()
			.filter((listed) -> listed.id().equals(LockRequestId.ofSession(session)))
			.findFirst()
			.orElseThrow()
			.lease()
			.renewed();
	}

	private List<ListedLock> locks() {
		return Objects.requireNonNull(this.group.query(new ListLocks("", 10_000)));
	}

}
