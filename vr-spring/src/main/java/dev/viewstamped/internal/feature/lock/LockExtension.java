package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.group.GroupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.execution.ChangeFeed;

/**
 * Adds {@link ReplicatedLocks} to a group, in every mode. On a witness, each request for
 * a lock is rejected.
 * <p>
 * The application's locks are those of group 0, which any other group uses as a client
 * does. Such a group also has locks of its own, for work that must go on without group 0.
 */
public final class LockExtension implements GroupExtension {

	private final LockTable table;

	private final List<LocalLockRequests> requests = new ArrayList<>();

	private final LeasedLocks locks;

	private final LeasedLocks groupLocks;

	private final Duration stopTimeout;

	/**
	 * Create the extension.
	 * @param group the group
	 * @param lease how long the group retains the locks of a process that does not renew
	 * them
	 * @param process supplies the name under which operators see this process
	 * @param stopTimeout how long to wait on shutdown for locks that are in use
	 */
	public LockExtension(ReplicaGroup group, Duration lease, Supplier<String> process, Duration stopTimeout) {
		ScheduledExecutorService scheduler = group.threads().scheduler();
		this.table = new LockTable(group.maps(), lease, group.timeShift());
		Executor lossCallbacks = group.threads().cachedPool("lock-lost");
		Function<VrOperations, LeasedLocks> create = (operations) -> {
			LocalLockRequests created = new LocalLockRequests(operations, lease, process, group.time(),
					UUID::randomUUID, scheduler, lossCallbacks);
			this.requests.add(created);
			return new LeasedLocks(created, operations, group.time());
		};
		this.groupLocks = create.apply(group.localOperations());
		this.locks = (group.localOperations() != group.operations()) ? create.apply(group.operations())
				: this.groupLocks;
		this.stopTimeout = stopTimeout;
		if (group.hasFullReplica()) {
			ChangeFeed changes = group.service().changes();
			this.requests.get(0).listen(changes, this.table);
			new LeaseWatch(group.localOperations(), () -> group.monitor().status().isPrimary(), group.time(),
					() -> group.replica().report().clock().lead(), scheduler)
				.listen(changes, this.table);
		}
	}

	public ReplicatedLocks locks() {
		return this.locks;
	}

	/**
	 * Return the locks that exclude only the members and clients of this process's group.
	 * @return the locks, which in group 0 are those of the application
	 */
	public ReplicatedLocks groupLocks() {
		return this.groupLocks;
	}

	@Override
	public List<Object> handlers() {
		return List.of(this.table);
	}

	/**
	 * Release the locks while the group is still reachable. Spring waits for scheduled
	 * tasks only after the group has stopped, so this method waits for those that hold
	 * locks.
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
