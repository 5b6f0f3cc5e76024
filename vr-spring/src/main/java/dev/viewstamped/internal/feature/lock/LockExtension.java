package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.group.GroupCalls;
import dev.viewstamped.internal.group.TimeShift;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.runtime.ReplicaRuntime;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

/**
 * Adds {@link ReplicatedLocks} to a group. On a witness, each request for a lock is
 * rejected.
 * <p>
 * With several groups, group 0 grants all of the application's locks. Each other group
 * also grants {@link #groupLocks() locks of its own}, for internal work that must
 * continue while group 0 is unavailable.
 */
public final class LockExtension implements GroupExtension {

	private final LockTable table;

	private final List<LocalLockRequests> requests = new ArrayList<>();

	private final LeasedLocks locks;

	private final LeasedLocks groupLocks;

	private final Duration stopTimeout;

	/**
	 * Create the extension.
	 * @param replica the local replica, or {@code null} in a client and in a witness
	 */
	public LockExtension(LockSettings settings, ServiceStateMachine service, @Nullable ReplicaRuntime replica,
			GroupCalls calls, Time time, TimeShift timeShift, GroupThreads threads) {
		ScheduledExecutorService scheduler = threads.scheduler();
		this.table = new LockTable(service.maps(), settings.lease(), timeShift);
		Executor lossCallbacks = threads.cachedPool("lock-lost");
		Function<VrOperations, LeasedLocks> create = (operations) -> {
			LocalLockRequests created = new LocalLockRequests(operations, settings.lease(), settings.process(), time,
					UUID::randomUUID, scheduler, lossCallbacks);
			this.requests.add(created);
			return new LeasedLocks(created, operations, () -> replica != null && replica.monitor().status().available(),
					time);
		};
		this.groupLocks = create.apply(calls.local());
		this.locks = (calls.local() != calls.routed()) ? create.apply(calls.routed()) : this.groupLocks;
		this.stopTimeout = settings.stopTimeout();
		if (replica != null) {
			this.requests.getFirst().listen(service.changes(), this.table);
			new LeaseWatch(calls.local(), () -> replica.monitor().status().isPrimary(), time,
					() -> replica.report().clock().lead(), scheduler)
				.listen(service.changes(), this.table);
		}
	}

	public ReplicatedLocks locks() {
		return this.locks;
	}

	/**
	 * Return the locks that this process's own group grants, which processes of other
	 * groups do not see.
	 * @return the locks, which in group 0 are the same as {@link #locks()}
	 */
	public ReplicatedLocks groupLocks() {
		return this.groupLocks;
	}

	@Override
	public List<Object> handlers() {
		return List.of(this.table);
	}

	/**
	 * Wait for the locks in use to be released, and release the rest while the group is
	 * still reachable. The wait is needed because a thread that Spring does not wait for
	 * may still hold a lock.
	 */
	@Override
	public void stop() {
		release(this.stopTimeout);
	}

	@Override
	public void kill() {
		release(Duration.ZERO);
	}

	private void release(Duration timeout) {
		this.requests.stream().filter(LocalLockRequests::isRunning).forEach((running) -> running.stop(timeout));
	}

}
