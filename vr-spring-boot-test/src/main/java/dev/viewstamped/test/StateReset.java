package dev.viewstamped.test;

import java.time.Duration;

import dev.viewstamped.internal.feature.lock.BreakLock;
import dev.viewstamped.internal.feature.lock.ListLocks;
import dev.viewstamped.internal.feature.lock.ListLocks.ListedLock;
import dev.viewstamped.internal.feature.maintenance.MaintenanceExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.message.Reply;

/**
 * Returns the group of a {@link VrTest} to the state in which it started.
 */
final class StateReset {

	private final GroupUnderTest group;

	private final TestTime time;

	private final VrTestClock clock;

	StateReset(GroupUnderTest group, TestTime time, VrTestClock clock) {
		this.group = group;
		this.time = time;
		this.clock = clock;
	}

	void run() {
		this.group.awaitReadyListeners();
		ReplicaGroup member = this.group.primary(0);
		this.group.awaitListeners();
		this.time.reset();
		clear(member);
		// Clear again, because listeners may react to the removals with new commands
		this.group.awaitListeners();
		clear(member);
		releaseLocks(member);
		member.extension(MaintenanceExtension.class).orElseThrow().reset();
		// Run the pending work: outbox deliveries drop the cleared events that they were
		// waiting to retry, and index builds and migrations complete
		this.clock.advance(Duration.ZERO);
		this.time.reset();
	}

	private void clear(ReplicaGroup member) {
		Reply reply;
		do {
			reply = GroupUnderTest
				.await(member.replica().client().submit(TestStateMachine.CLEAR, this.group.timeout()));
		}
		while (!TestStateMachine.isCleared(reply.result()));
	}

	/**
	 * Release the locks that the test left behind. Leader beans and outbox listeners keep
	 * theirs.
	 */
	private static void releaseLocks(ReplicaGroup member) {
		for (ListedLock lock : member.operations().query(new ListLocks("", Integer.MAX_VALUE))) {
			if (!lock.lock().startsWith("leader:") && !lock.lock().startsWith("outbox:")) {
				member.operations().execute(new BreakLock(lock.lock(), lock.fencingToken()));
			}
		}
		// Wait for the scheduler thread, on which the process drops the broken locks from
		// its cache
		GroupUnderTest.await(member.threads().scheduler().submit(() -> {
		}));
	}

}
