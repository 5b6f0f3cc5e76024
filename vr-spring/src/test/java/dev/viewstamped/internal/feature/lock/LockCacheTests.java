package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.HeldLock;
import dev.viewstamped.internal.feature.lock.LockCommands.ClaimLock;
import dev.viewstamped.internal.feature.lock.LockCommands.FindClaim;
import dev.viewstamped.internal.feature.lock.LockCommands.RenewSession;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how a process releases its cached locks.
 */
class LockCacheTests {

	private final LockWorld world = new LockWorld();

	private final LockWorld.Process process = this.world.new Process(1);

	@Test
	@Tag("thorough")
	void fullCacheEvictsOldestUnusedLocks() throws Exception {
		acquireAndRelease("a", 1);
		HeldLock used = this.process.locks.lock("a0");
		acquireAndRelease("b", LockCache.BATCH_SIZE - 1);
		acquireAndRelease("c", LockCache.CAPACITY - LockCache.BATCH_SIZE);
		long before = this.world.opNumber;
		acquireAndRelease("d", LockCache.BATCH_SIZE);
		acquireAndRelease("d", LockCache.BATCH_SIZE);
		assertThat(this.world.opNumber - before).as("two requests and a release each, and one batch")
			.isEqualTo(3 * LockCache.BATCH_SIZE + 1);
		assertThat(firstLocks()).containsExactly("a0", "c0");
		assertThat(used.isHeld()).isTrue();
	}

	@Test
	void lockThatWasUsedOnceIsFreeAtOnceEvenIfItsProcessDies() throws Exception {
		this.process.locks.lock("order").close();
		this.process.cutOff = true;
		assertThat(this.world.new Process(1).locks.tryLock("order", Duration.ZERO)).isNotNull();
	}

	@Test
	void lockThatProcessesUseInTurnIsNeverCached() throws Exception {
		List<LockWorld.Process> processes = List.of(this.process, this.world.new Process(1));
		for (int turn = 0; turn < 6; turn++) {
			processes.get(turn % 2).locks.lock("order").close();
			assertThat(firstLocks()).isEmpty();
		}
	}

	@Test
	void lockThatHasMovedIsCachedOnlyAfterFiveGrantsInARow() throws Exception {
		this.world.new Process(1).locks.lock("order").close();
		for (int grant = 1; grant < 5; grant++) {
			this.process.locks.lock("order").close();
			assertThat(firstLocks()).isEmpty();
		}
		this.process.locks.lock("order").close();
		assertThat(firstLocks()).containsExactly("order");
	}

	@Test
	void releasesDuringARoundTripShareACommand() throws Exception {
		List<HeldLock> held = acquire(10);
		long before = this.world.opNumber;
		this.process.delayedResponses = new ArrayList<>();
		held.forEach(HeldLock::close);
		assertThat(this.world.opNumber - before).isEqualTo(1);
		this.process.deliverResponses();
		assertThat(this.world.opNumber - before).isEqualTo(2);
		assertThat(firstLocks()).isEmpty();
	}

	@Test
	void fullBatchOfReleasesDoesNotWaitForAnEarlierOne() throws Exception {
		List<HeldLock> held = acquire(1 + LockCache.BATCH_SIZE);
		this.process.delayedResponses = new ArrayList<>();
		held.forEach(HeldLock::close);
		assertThat(firstLocks()).isEmpty();
	}

	@Test
	void requestDoesNotOvertakeTheQueuedReleaseOfItsLock() throws Exception {
		List<HeldLock> held = acquire(2);
		this.process.delayedResponses = new ArrayList<>();
		held.forEach(HeldLock::close);
		this.process.delayedResponses = null;
		assertThat(this.process.locks.tryLock("order1", Duration.ZERO)).isNotNull();
	}

	@Test
	void queuedReleaseIsSentWhenAnotherProcessWantsItsLock() throws Exception {
		List<HeldLock> held = acquire(2);
		this.process.delayedResponses = new ArrayList<>();
		held.forEach(HeldLock::close);
		LockRequestId waiter = new LockRequestId(new UUID(9, 9), 1);
		this.world.run(new RenewSession(waiter.session(), "other", 10_000, true));
		this.world.run(new ClaimLock(waiter, "order1", "thread", true, false, 0));
		this.world.pass(Duration.ofMillis(10));
		assertThat(this.world.query(new FindClaim(waiter, 0)).isGranted()).isTrue();
	}

	@Test
	void releaseDoesNotWaitLongBehindOneWithoutAResponse() throws Exception {
		List<HeldLock> held = acquire(2);
		this.process.delayedResponses = new ArrayList<>();
		held.forEach(HeldLock::close);
		this.process.delayedResponses = null;
		this.world.pass(Duration.ofMillis(300));
		assertThat(firstLocks()).isEmpty();
	}

	@Test
	void releasesBehindOneThatFailsAreSent() throws Exception {
		List<HeldLock> held = acquire(3);
		this.process.unresponsive = true;
		held.forEach(HeldLock::close);
		this.process.endOutage();
		this.world.pass(Duration.ofMillis(500));
		assertThat(firstLocks()).isEmpty();
	}

	@Test
	void releaseWaitsOnlyIfAnotherRequestCouldFindTheLockInUse() throws Exception {
		HeldLock recallable = this.process.locks.lock("order");
		HeldLock leased = Objects.requireNonNull(this.process.locks.tryLock("job", Duration.ZERO, Duration.ofHours(1)));
		List<Runnable> responses = new CopyOnWriteArrayList<>();
		this.process.delayedResponses = responses;
		Thread releasing = new Thread(() -> List.of(recallable, leased).forEach(HeldLock::close));
		releasing.start();
		Awaitility.await().until(() -> releasing.getState() == Thread.State.WAITING || !releasing.isAlive());
		assertThat(responses).as("the releases that were sent before the first wait").hasSize(2);
		this.process.deliverResponses();
		releasing.join();
	}

	@Test
	void unusedLocksAreReleasedTogether() throws Exception {
		acquireAndRelease("a", 100);
		long before = this.world.opNumber;
		this.world.pass(LockWorld.LEASE.plusMillis(600));
		assertThat(firstLocks()).isEmpty();
		assertThat(this.world.opNumber - before).as("releases and renewals").isLessThan(10);
	}

	@Test
	void failedReleaseIsRetried() throws Exception {
		this.process.locks.lock("used");
		acquireAndRelease("a", 2);
		this.world.pass(LockWorld.LEASE);
		this.process.cutOff = true;
		this.world.pass(Duration.ofSeconds(1));
		assertThat(firstLocks()).containsExactly("a0", "a1");
		this.process.cutOff = false;
		this.world.pass(Duration.ofSeconds(1));
		assertThat(firstLocks()).containsExactly("used");
	}

	private List<HeldLock> acquire(int names) throws InterruptedException {
		List<HeldLock> held = new ArrayList<>();
		for (int i = 0; i < names; i++) {
			held.add(this.process.locks.lock("order" + i));
		}
		return held;
	}

	private void acquireAndRelease(String prefix, int names) throws InterruptedException {
		for (int i = 0; i < names; i++) {
			this.process.locks.lock(prefix + i).close();
			this.process.locks.lock(prefix + i).close();
		}
	}

	private List<String> firstLocks() {
		return this.world.query(new ListLocks("", 2)).stream().map(ListLocks.ListedLock::lock).toList();
	}

}
