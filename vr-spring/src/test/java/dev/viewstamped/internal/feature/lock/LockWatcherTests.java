package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.feature.lock.LockCommands.ClaimLock;
import dev.viewstamped.internal.feature.lock.LockCommands.FindClaim;
import dev.viewstamped.internal.feature.lock.LockCommands.RenewSession;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

/**
 * Tests for how a process learns of changes to its locks when no local replica notifies
 * it.
 */
class LockWatcherTests {

	private static final Duration MOMENT = Duration.ofMillis(100);

	private static final Duration A_WHILE = Duration.ofMillis(2500);

	private final LockWorld world = new LockWorld();

	private final LockWorld.Process client = this.world.new Process(1, false);

	@Test
	void forcedReleaseIsDetectedRightAfterCompetingRequest() throws Exception {
		HeldLock lock = this.client.locks.lock("stock");
		LockRequestId waiting = new LockRequestId(new UUID(9, 9), 1);
		this.world.run(new RenewSession(waiting.session(), "waiting", Duration.ofDays(1).toMillis(), true));
		this.world.run(new ClaimLock(waiting, lock.name(), "thread", true, false, 0));
		this.world.pass(MOMENT);
		forceRelease(lock);
		this.world.pass(A_WHILE);
		assertThat(lock.isHeld()).isFalse();
	}

	@Test
	void processWithDetachedReplicaLearnsOfLockChanges() throws Exception {
		LockWorld.Process retired = this.world.new Process(1,
				new ServiceReplica((state) -> new LockTable(state, Duration.ofSeconds(10))).service().changes());
		HeldLock used = retired.locks.lock("used");
		retired.locks.lock("kept").close();
		forceRelease(used);
		LockRequestId waiting = new LockRequestId(new UUID(9, 9), 1);
		this.world.run(new RenewSession(waiting.session(), "waiting", Duration.ofDays(1).toMillis(), true));
		this.world.run(new ClaimLock(waiting, "kept", "thread", true, false, 0));
		this.world.pass(A_WHILE);
		assertThat(used.isHeld()).isFalse();
		assertThat(this.world.query(new FindClaim(waiting, 0)).isGranted()).isTrue();
	}

	@Test
	void waiterLearnsOfAGrantWithinAFetchedStateAlthoughItsQueryFails() throws Exception {
		LockWorld.Process fetching = this.world.new Process(1,
				new ServiceReplica((state) -> new LockTable(state, LockWorld.LEASE)).service().changes());
		HeldLock held = this.client.locks.lock("stock");
		fetching.beforeReply = (command) -> {
			if (command instanceof ClaimLock) {
				forceRelease(held);
				fetching.requests.watcher().onRestore();
			}
		};
		fetching.onStaleRead = () -> {
			fetching.onStaleRead = null;
			throw new ReplicaUnavailableException("No answer");
		};
		LeasedLocks locks = new LeasedLocks(fetching.requests, fetching, () -> true, fetching.time);
		assertThat(assertTimeoutPreemptively(Duration.ofSeconds(20), () -> locks.lock("stock")).isHeld()).isTrue();
	}

	@Test
	void forcedReleaseIsDetectedWhileCommandsGetNoResponse() throws Exception {
		HeldLock lock = this.client.locks.lock("stock");
		this.client.delayedCommands = new ArrayList<>();
		forceRelease(lock);
		this.world.pass(MOMENT);
		this.client.delayedCommands = null;
		this.world.pass(A_WHILE);
		assertThat(lock.isHeld()).isFalse();
	}

	@Test
	void forcedReleaseIsDetectedForLockThatOutlivedItsSession() throws Exception {
		HeldLock lock = Objects.requireNonNull(this.client.locks.tryLock("stock", Duration.ZERO, Duration.ofHours(1)));
		this.client.cutOff = true;
		this.world.pass(LockWorld.LEASE.multipliedBy(2));
		this.client.cutOff = false;
		this.world.pass(A_WHILE);
		assertThat(lock.isHeld()).isTrue();
		forceRelease(lock);
		this.world.pass(A_WHILE);
		assertThat(lock.isHeld()).isFalse();
	}

	@Test
	void forcedReleaseIsDetectedWhileCallerSynchronizesOnLock() throws Exception {
		HeldLock lock = this.client.locks.lock("stock");
		forceRelease(lock);
		synchronized (lock) {
			assertThat(CompletableFuture.runAsync(() -> this.world.pass(MOMENT)))
				.succeedsWithin(Duration.ofSeconds(20));
		}
		assertThat(lock.isHeld()).isFalse();
	}

	private void forceRelease(HeldLock lock) {
		assertThat(this.world.run(new BreakLock(lock.name(), lock.fencingToken()))).isTrue();
	}

}
