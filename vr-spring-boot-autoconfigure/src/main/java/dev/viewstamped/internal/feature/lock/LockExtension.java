package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.internal.group.GroupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.service.execution.ChangeFeed;

/**
 * Adds {@link ReplicatedLocks} to a group, in every mode. On a witness, each request for
 * a lock is rejected.
 */
public final class LockExtension implements GroupExtension {

	private final LockTable table;

	private final LocalLockRequests requests;

	private final LeasedLocks locks;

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
		this.table = new LockTable(group.maps(), group.timeShift());
		this.requests = new LocalLockRequests(group.operations(), lease, process, group.time(), UUID::randomUUID,
				scheduler, group.threads().cachedPool("lock-lost"));
		this.locks = new LeasedLocks(this.requests, group.operations(), group.time());
		this.stopTimeout = stopTimeout;
		if (group.hasFullReplica()) {
			ChangeFeed changes = group.service().changes();
			this.requests.listen(changes, this.table);
			new LeaseWatch(group.operations(), () -> group.monitor().status().isPrimary(), group.time(),
					() -> group.replica().report().clock().lead(), scheduler)
				.listen(changes, this.table);
		}
	}

	public ReplicatedLocks locks() {
		return this.locks;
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
		if (this.requests.isRunning()) {
			this.requests.stop(timeout);
		}
	}

}
