package dev.viewstamped.integration;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.integration.ReentrantReplicatedLock.Hold;
import dev.viewstamped.integration.ReentrantReplicatedLock.Owner;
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
 * A lock belongs to the thread that took it, which may take it again, at no cost. It
 * lasts as long as this process can be reached, unless it was taken with a time to live;
 * only then there is anything to renew. Whoever goes on with a lock that was lost
 * meanwhile, by taking it again or by {@code unlock()}, gets a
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
	 * Create a registry.
	 * @param locks grants the locks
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

	private static String nameOf(String key) {
		if (PREFIX.length() + key.length() <= ReplicatedLocks.MAX_NAME_LENGTH) {
			return PREFIX + key;
		}
		try {
			byte[] digest = MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8));
			return DIGEST_PREFIX + HexFormat.of().formatHex(digest);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("SHA-256 is not available in this JVM", ex);
		}
	}

	/**
	 * Set the scheduler that renews each lock acquired with a time to live, three times
	 * per time to live, until it is unlocked. Other locks need no renewal.
	 */
	@Override
	public void setRenewalTaskScheduler(TaskScheduler renewalTaskScheduler) {
		this.renewalScheduler = renewalTaskScheduler;
	}

	/**
	 * Fencing number of a lock that the current thread holds, for whatever must never be
	 * written by two holders.
	 * @param lockKey the lock's key
	 * @return the number, higher than that of every holder in another process before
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
	 * Does nothing: this registry keeps no lock that is not held.
	 */
	@Override
	public void expireUnusedOlderThan(long age) {
	}

}
