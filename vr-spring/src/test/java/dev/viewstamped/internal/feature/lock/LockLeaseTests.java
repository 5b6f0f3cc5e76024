package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.Command;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.HeldLock;
import dev.viewstamped.internal.feature.lock.LockCommands.ClaimLock;
import dev.viewstamped.internal.feature.lock.LockCommands.FindClaim;
import dev.viewstamped.internal.feature.lock.LockCommands.RenewSession;
import dev.viewstamped.internal.feature.lock.LockResponse.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

/**
 * Tests for lock leases, using manually advanced clocks.
 */
class LockLeaseTests {

	private static final LockRequestId WAITING = new LockRequestId(new UUID(9, 9), 1);

	private static final Duration ROUND = Duration.ofMillis(100);

	private final LockWorld world = new LockWorld();

	private final LockWorld.Process holder = this.world.new Process(0.951);

	private final LockWorld.Process watch = this.world.new Process(1.049);

	@Test
	void partitionedHolderDetectsLossBeforeLockIsGrantedAgain() throws Exception {
		this.watch.primary = true;
		HeldLock lock = acquire();
		this.world.pass(LockWorld.LEASE.multipliedBy(6));
		assertThat(lock.isHeld()).as("the lease is renewed").isTrue();
		this.holder.cutOff = true;
		this.world.pass(LockWorld.LEASE.dividedBy(2));
		this.holder.cutOff = false;
		this.world.pass(LockWorld.LEASE);
		assertThat(lock.isHeld()).as("the process was only briefly disconnected").isTrue();
		this.holder.cutOff = true;
		assertThat(timeToGrant(lock)).isLessThan(LockWorld.LEASE.plusSeconds(1));
	}

	@Test
	void fastPrimaryWaitsLongerByItsLead() throws Exception {
		LockWorld.Process fast = this.world.new Process(1.5);
		fast.primary = true;
		fast.clockLead = 1.5;
		HeldLock lock = acquire();
		this.holder.cutOff = true;
		assertThat(timeToGrant(lock)).isLessThan(LockWorld.LEASE.plusSeconds(1));
	}

	@Test
	void waitIsAtMostDoubled() throws Exception {
		this.watch.primary = true;
		this.watch.clockLead = Double.POSITIVE_INFINITY;
		HeldLock lock = acquire();
		this.holder.cutOff = true;
		assertThat(timeToGrant(lock)).isBetween(Duration.ofSeconds(20), Duration.ofSeconds(21));
	}

	@Test
	void clientCachesLockUntilAnotherProcessRequestsIt() throws Exception {
		LockWorld.Process client = this.world.new Process(1, false);
		client.locks.lock("stock").close();
		client.locks.lock("stock").close();
		this.world.pass(Duration.ofSeconds(3));
		long commands = this.world.opNumber;
		HeldLock again = client.locks.lock("stock");
		again.close();
		assertThat(this.world.opNumber).as("reacquired without a command").isEqualTo(commands);
		assertThat(timeToGrant(again)).isLessThan(Duration.ofSeconds(1));
	}

	@Test
	void clientReportsThatLockIsInUse() throws Exception {
		LockWorld.Process client = this.world.new Process(1, false);
		HeldLock lock = client.locks.lock("stock");
		this.world.run(new RenewSession(WAITING.session(), "waiting", Duration.ofDays(1).toMillis(), true));
		this.world.run(new ClaimLock(WAITING, lock.name(), "thread", true, false, 0));
		assertThat(this.world.query(new FindClaim(WAITING, 0)).outcome()).isEqualTo(Outcome.RECALLING);
		this.world.pass(ROUND);
		assertThat(this.world.query(new FindClaim(WAITING, 0)).outcome()).isEqualTo(Outcome.WAITING);
		lock.close();
		assertThat(this.world.query(new FindClaim(WAITING, 0)).outcome()).isEqualTo(Outcome.GRANTED);
	}

	@Test
	void clientIsNotifiedOfForcedRelease() throws Exception {
		LockWorld.Process client = this.world.new Process(1, false);
		HeldLock used = client.locks.lock("used");
		HeldLock cached = client.locks.lock("kept");
		cached.close();
		this.world.run(new BreakLock("used", used.fencingToken()));
		this.world.run(new BreakLock("kept", cached.fencingToken()));
		this.world.pass(ROUND);
		assertThat(used.isHeld()).isFalse();
		assertThat(client.locks.lock("kept").fencingToken()).isGreaterThan(cached.fencingToken());
	}

	@Test
	void clientHasOnePollInFlightAtATime() throws Exception {
		LockWorld.Process client = this.world.new Process(1, false);
		HeldLock lasting = Objects.requireNonNull(client.locks.tryLock("lasting", Duration.ZERO, Duration.ofHours(1)));
		client.cutOff = true;
		this.world.pass(LockWorld.LEASE.multipliedBy(2));
		client.cutOff = false;
		for (int i = 0; i < 3; i++) {
			client.locks.lock("lock" + i);
			assertThat(lasting.renew(Duration.ofHours(1))).isTrue();
			this.world.pass(ROUND);
		}
		assertThat(client.polls).isEqualTo(1);
	}

	@Test
	void leaseDoesNotRestartAfterFailover() throws Exception {
		HeldLock lock = acquire();
		this.holder.primary = true;
		this.holder.cutOff = true;
		this.world.pass(Duration.ofSeconds(8));
		this.holder.primary = false;
		this.watch.primary = true;
		assertThat(timeToGrant(lock)).isLessThan(Duration.ofSeconds(3));
	}

	@Test
	void autoRenewalOutlastsABriefOutageButNotItsHolder() throws Exception {
		this.watch.primary = true;
		HeldLock lock = Objects.requireNonNull(this.holder.locks.tryLock("stock", Duration.ZERO, ROUND));
		lock.setAutoRenewal(true);
		for (int i = 0; i < 10; i++) {
			this.holder.cutOff = true;
			this.world.pass(LockWorld.LEASE.dividedBy(2));
			this.holder.cutOff = false;
			this.world.pass(Duration.ofMillis(400L * (i + 1)));
		}
		assertThat(lock.isHeld()).isTrue();
		this.holder.cutOff = true;
		assertThat(timeToGrant(lock)).isLessThan(LockWorld.LEASE.plusSeconds(1));
	}

	@Test
	void autoRenewalNeverShortensALeaseAndCanBeTurnedOff() throws Exception {
		this.watch.primary = true;
		HeldLock lock = Objects
			.requireNonNull(this.holder.locks.tryLock("stock", Duration.ZERO, Duration.ofSeconds(30)));
		lock.setAutoRenewal(true);
		assertThat(lock.remaining()).isGreaterThan(Duration.ofSeconds(28));
		this.world.pass(Duration.ofSeconds(40));
		assertThat(lock.isHeld()).isTrue();
		lock.setAutoRenewal(false);
		assertThat(timeToGrant(lock)).isLessThan(LockWorld.LEASE.plusSeconds(1));
	}

	@Test
	void autoRenewalDoesNotPostponeADelayedRelease() throws Exception {
		this.watch.primary = true;
		HeldLock lock = Objects.requireNonNull(this.holder.locks.tryLock("stock", Duration.ZERO, ROUND));
		lock.setAutoRenewal(true);
		lock.releaseAfter(Duration.ofSeconds(1));
		lock.setAutoRenewal(true);
		assertThat(timeToGrant(lock)).isLessThan(Duration.ofSeconds(2));
	}

	@Test
	void lockWithExplicitLeaseIsNotRenewedAutomatically() throws Exception {
		this.watch.primary = true;
		HeldLock lock = Objects
			.requireNonNull(this.holder.locks.tryLock("stock", Duration.ZERO, Duration.ofSeconds(30)));
		this.world.pass(Duration.ofSeconds(20));
		assertThat(lock.renew(Duration.ofSeconds(15))).isTrue();
		assertThat(lock.remaining()).isBetween(Duration.ofSeconds(14), Duration.ofSeconds(15));
		assertThat(timeToGrant(lock)).isBetween(Duration.ofSeconds(14), Duration.ofSeconds(16));
		assertThat(lock.release()).isFalse();
	}

	@Test
	void lockWithExpiredExplicitLeaseIsEventuallyRemoved() throws Exception {
		this.watch.primary = true;
		HeldLock lasting = acquire();
		HeldLock lock = Objects.requireNonNull(this.holder.locks.tryLock("job", Duration.ZERO, Duration.ofSeconds(1)));
		this.world.pass(Duration.ofSeconds(5));
		assertThat(lock.renew(Duration.ofSeconds(1))).as("no other process requested the lock").isTrue();
		this.world.pass(LockWorld.LEASE.multipliedBy(2));
		assertThat(this.world.query(new ListLocks("", 10))).hasSize(1);
		assertThat(lasting.isHeld()).isTrue();
	}

	@Test
	void idleProcessEventuallyHasNoStateAndSendsNoCommands() throws Exception {
		this.watch.primary = true;
		acquire().close();
		this.world.pass(LockWorld.LEASE.multipliedBy(3));
		assertThat(this.world.query(new ListLocks("", 1))).isEmpty();
		assertThat(this.world.query(LockWorld.ALL_LEASES)).isEmpty();
		long commands = this.world.opNumber;
		this.world.pass(LockWorld.LEASE.multipliedBy(3));
		assertThat(this.world.opNumber).isEqualTo(commands);
	}

	@Test
	void lostLockStaysLostAfterLateResponse() throws Exception {
		HeldLock lock = Objects.requireNonNull(this.watch.locks.tryLock("stock", Duration.ZERO));
		this.watch.delayedResponses = new ArrayList<>();
		while (lock.isHeld()) {
			this.world.pass(Duration.ofMillis(10));
		}
		this.watch.deliverResponses();
		assertThat(lock.isHeld()).isFalse();
	}

	@Test
	void staleLeaseDoesNotOverwriteNewerRenewal() throws Exception {
		this.watch.primary = true;
		HeldLock lock = acquire();
		this.watch.delayedResponses = new ArrayList<>();
		this.watch.watch.onRestore();
		this.world.pass(Duration.ofSeconds(4));
		this.watch.deliverResponses();
		this.holder.cutOff = true;
		assertThat(timeToGrant(lock)).isLessThan(LockWorld.LEASE.plusSeconds(1));
	}

	@Test
	void restoredReplicaLoadsAllLeases() {
		for (int i = 1; i <= 1001; i++) {
			this.world.run(new RenewSession(new UUID(i, i), "client", 1000, true));
		}
		LockWorld.Process restored = this.world.new Process(1);
		restored.primary = true;
		restored.watch.onRestore();
		this.world.pass(Duration.ofSeconds(2));
		assertThat(this.world.query(LockWorld.ALL_LEASES)).isEmpty();
	}

	@Test
	void delayedRenewalDoesNotShortenNewerLease() throws Exception {
		this.watch.primary = true;
		HeldLock lock = Objects
			.requireNonNull(this.holder.locks.tryLock("stock", Duration.ZERO, Duration.ofSeconds(15)));
		List<Command<?>> late = new ArrayList<>();
		this.holder.delayedCommands = late;
		assertThatExceptionOfType(CommandOutcomeUnknownException.class)
			.isThrownBy(() -> lock.renew(Duration.ofSeconds(1)));
		assertThat(lock.remaining()).isLessThan(Duration.ofSeconds(1));
		this.holder.delayedCommands = null;
		assertThat(lock.renew(Duration.ofSeconds(15))).isTrue();
		late.forEach((command) -> this.world.run(command));
		assertThat(timeToGrant(lock)).isBetween(Duration.ofSeconds(14), Duration.ofSeconds(16));
	}

	@Test
	void sessionOpenedDuringShutdownIsClosed() {
		CurrentSession session = new CurrentSession(this.holder, LockWorld.LEASE, () -> "process", this.holder.time,
				WAITING::session);
		this.holder.delayedResponses = new ArrayList<>();
		session.openAsync();
		CompletableFuture<?> ended = session.end(Objects.requireNonNull(session.stop()));
		assertThat(this.world.query(LockWorld.ALL_LEASES)).hasSize(1);
		this.holder.deliverResponses();
		assertThat(ended).isCompleted();
		assertThat(this.world.query(LockWorld.ALL_LEASES)).isEmpty();
	}

	@Test
	void stoppedProcessDoesNotRetryReleases() throws Exception {
		this.watch.primary = true;
		HeldLock lock = Objects
			.requireNonNull(this.holder.locks.tryLock("stock", Duration.ZERO, Duration.ofSeconds(15)));
		this.holder.cutOff = true;
		lock.release();
		this.holder.requests.stop(Duration.ZERO);
		this.world.pass(LockWorld.LEASE.multipliedBy(3));
		assertThat(this.holder.isIdle()).isTrue();
	}

	@Test
	void extremeLeaseDurationDoesNotStopReplica() throws Exception {
		this.world.run(new RenewSession(WAITING.session(), "client", Long.MAX_VALUE, true));
		HeldLock lock = acquire();
		assertThatIllegalArgumentException().isThrownBy(() -> lock.releaseAfter(Duration.ofDays(200_000)));
		assertThat(lock.release()).isTrue();
	}

	@Test
	void forciblyReleasedLockDoesNotShadowNextGrant() throws Exception {
		this.watch.primary = true;
		acquire().close();
		HeldLock taken = acquire();
		this.world.run(new BreakLock(taken.name(), taken.fencingToken()));
		acquire().close();
		assertThat(taken.release()).isFalse();
		assertThat(timeToGrant(taken)).isLessThan(Duration.ofSeconds(1));
	}

	@Test
	@Tag("slow")
	void grantIsDetectedWhenLocalReplicaIsDetached() throws Exception {
		HeldLock lock = acquire();
		this.watch.onStaleRead = () -> this.world.run(new BreakLock(lock.name(), lock.fencingToken()));
		HeldLock next = this.watch.locks.tryLock("stock", Duration.ofSeconds(20));
		assertThat(next).isNotNull();
	}

	@Test
	@Tag("slow")
	void waiterKeepsQueuePositionWhenReplicaIsBusy() throws Exception {
		HeldLock lock = acquire();
		this.watch.onStaleRead = () -> {
			long requestedAt = this.world.opNumber;
			this.watch.onStaleRead = () -> {
				assertThat(this.world.opNumber).as("no new request is sent").isEqualTo(requestedAt);
				this.world.run(new BreakLock(lock.name(), lock.fencingToken()));
			};
			this.watch.requests.watcher().onRestore();
			throw new CommandRejectedException("Busy", true);
		};
		assertThat(this.watch.locks.tryLock("stock", Duration.ofSeconds(20))).isNotNull();
	}

	@Test
	void timedOutRequestDoesNotBlockNextRequest() throws Exception {
		HeldLock lock = Objects
			.requireNonNull(this.holder.locks.tryLock("stock", Duration.ZERO, Duration.ofMinutes(1)));
		this.watch.onStaleRead = () -> this.world.pass(Duration.ofMillis(10));
		assertThat(this.watch.locks.tryLock("stock", Duration.ofMillis(1))).isNull();
		lock.close();
		assertThat(this.holder.locks.tryLock("stock", Duration.ZERO)).isNotNull();
	}

	@Test
	@Tag("slow")
	void timedOutRequestDoesNotWaitForUnresponsiveGroup() throws Exception {
		acquire();
		assertThat(this.watch.locks.tryLock("other", Duration.ZERO)).as("it has a session").isNotNull();
		this.watch.onStaleRead = () -> {
			this.watch.delayedResponses = new ArrayList<>();
			this.world.pass(Duration.ofSeconds(2));
		};
		assertTimeoutPreemptively(Duration.ofSeconds(20),
				() -> assertThat(this.watch.locks.tryLock("stock", Duration.ofMillis(1))).isNull());
		this.watch.deliverResponses();
	}

	@Test
	@Tag("slow")
	void releaseDoesNotWaitForUnresponsiveGroup() throws Exception {
		HeldLock lock = Objects.requireNonNull(this.holder.locks.tryLock("stock", Duration.ZERO, Duration.ofHours(1)));
		this.holder.delayedResponses = new ArrayList<>();
		assertThat(lock.release()).isTrue();
	}

	private HeldLock acquire() throws InterruptedException {
		return Objects.requireNonNull(this.holder.locks.tryLock("stock", Duration.ZERO));
	}

	/**
	 * Queue another request for the lock and return the time until it is granted.
	 */
	private Duration timeToGrant(HeldLock lock) {
		this.world.run(new RenewSession(WAITING.session(), "waiting", Duration.ofDays(1).toMillis(), true));
		this.world.run(new ClaimLock(WAITING, lock.name(), "thread", true, false, 0));
		Duration passed = Duration.ZERO;
		while (this.world.query(new FindClaim(WAITING, 0)).outcome() != Outcome.GRANTED) {
			assertThat(passed).as("time without a grant").isLessThan(LockWorld.LEASE.multipliedBy(3));
			this.world.pass(ROUND);
			passed = passed.plus(ROUND);
		}
		assertThat(lock.isHeld()).isFalse();
		return passed;
	}

}
