package dev.viewstamped.integration;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.integration.ReentrantReplicatedLock.Hold;
import dev.viewstamped.integration.ReentrantReplicatedLock.Owner;
import dev.viewstamped.internal.spi.codec.Sha256;
import org.jspecify.annotations.Nullable;

import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;
import org.springframework.scheduling.TaskScheduler;

/**
 * Spring Integration {@link LockRegistry} backed by {@link ReplicatedLocks}. Keys are
 * strings of any length. If the group does not respond in time, {@code tryLock} throws
 * {@link dev.viewstamped.ReplicaUnavailableException}.
 * <p>
 * A lock is owned by the thread that acquired it, and that thread can reacquire it at no
 * cost. A lock lasts as long as this process is reachable, unless it was acquired with a
 * time to live. Only locks with a time to live need to be renewed. Reacquiring or
 * unlocking a lock that has been lost throws a
 * {@link java.util.ConcurrentModificationException}.
 */
public final class ReplicatedLockRegistry
		implements ExpirableLockRegistry<DistributedLock>, RenewableLockRegistry<DistributedLock> {

	private static final String PREFIX = "integration:";

	private static final String DIGEST_PREFIX = "integration-sha256:";

	private final ReplicatedLocks locks;

	private final Map<Owner, Hold> holds = new ConcurrentHashMap<>();

	private volatile @Nullable TaskScheduler renewalScheduler;

	/**
	 * Create a new registry.
	 * @param locks the replicated locks to delegate to
	 */
	public ReplicatedLockRegistry(ReplicatedLocks locks) {
		this.locks = locks;
	}

	@Override
	public DistributedLock obtain(Object lockKey) {
		return lock(lockKey);
	}

	private ReentrantReplicatedLock lock(Object lockKey) {
		if (!(lockKey instanceof String key)) {
			throw new IllegalArgumentException("The lock key " + lockKey + " is a " + lockKey.getClass().getName()
					+ ", but keys must be strings so that all processes use the same name for a lock");
		}
		return new ReentrantReplicatedLock(nameOf(key), this.locks, this.holds, () -> this.renewalScheduler);
	}

	static String nameOf(String key) {
		if (PREFIX.length() + key.length() <= ReplicatedLocks.MAX_NAME_LENGTH) {
			return PREFIX + key;
		}
		return DIGEST_PREFIX + HexFormat.of().formatHex(Sha256.create().digest(key.getBytes(StandardCharsets.UTF_8)));
	}

	/**
	 * Set the scheduler that renews locks acquired with a time to live. Each such lock is
	 * renewed at a third of its time to live until it is unlocked. Other locks do not
	 * need to be renewed.
	 */
	@Override
	public void setRenewalTaskScheduler(TaskScheduler renewalTaskScheduler) {
		this.renewalScheduler = renewalTaskScheduler;
	}

	/**
	 * Return the fencing token of a lock that the current thread holds. Use the token to
	 * protect a resource that two holders must never write to concurrently.
	 * @param lockKey the lock key
	 * @return the fencing token, which is higher than that of any previous holder in
	 * another process
	 * @throws IllegalMonitorStateException if the current thread does not hold the lock
	 */
	public long fencingToken(Object lockKey) {
		return lock(lockKey).hold().lock().fencingToken();
	}

	@Override
	public void renewLock(Object lockKey) {
		lock(lockKey).renew(null);
	}

	@Override
	public void renewLock(Object lockKey, Duration ttl) {
		lock(lockKey).renew(ttl);
	}

	/**
	 * Do nothing, since this registry retains only locks that are currently held.
	 */
	@Override
	public void expireUnusedOlderThan(long age) {
	}

}
