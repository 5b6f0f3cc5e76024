package dev.viewstamped.shedlock;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.UserText;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.apache.commons.logging.Log;

/**
 * ShedLock {@link LockProvider} backed by {@link ReplicatedLocks}, so that a scheduled
 * job runs on one instance at a time. Each lock belongs to a single run of a job. A run
 * that exceeds {@code lockAtMostFor} therefore cannot release or extend the lock of the
 * next run.
 * <p>
 * A request can wait for a failover, or for its replica to catch up. If that uses up half
 * of {@code lockAtLeastFor}, the run is skipped, because another instance may have run
 * the job and released the lock meanwhile.
 */
public final class ReplicatedLockProvider implements ExtensibleLockProvider {

	private static final Log logger = NonBlockingLog.of(ReplicatedLockProvider.class);

	private static final String PREFIX = "shedlock:";

	/**
	 * A job's run is skipped if acquiring its lock took too long, but never if it took no
	 * longer than this.
	 */
	private static final Duration ORDINARY_WAIT = Duration.ofMillis(500);

	private final ReplicatedLocks locks;

	/**
	 * Create a new provider.
	 * @param locks the locks to delegate to
	 */
	public ReplicatedLockProvider(ReplicatedLocks locks) {
		this.locks = locks;
	}

	@Override
	public Optional<SimpleLock> lock(LockConfiguration configuration) {
		try {
			Instant requested = ClockProvider.now();
			HeldLock lock = this.locks.tryLock(PREFIX + configuration.getName(), Duration.ZERO,
					configuration.getLockAtMostFor());
			Duration waited = Duration.between(requested, ClockProvider.now());
			if (lock != null && isTooLate(waited, configuration.getLockAtLeastFor())) {
				lock.release();
				logger.warn("Job '" + UserText.of(configuration.getName()) + "' skips this run, because its lock took "
						+ waited.toMillis()
						+ " ms, and another instance may have run it meanwhile. Raise lockAtLeastFor ("
						+ configuration.getLockAtLeastFor() + ") to allow a longer wait");
				return Optional.empty();
			}
			return Optional.ofNullable(lock).map((held) -> new RunLock(configuration, held));
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			return Optional.empty();
		}
	}

	private static boolean isTooLate(Duration waited, Duration lockAtLeastFor) {
		return !lockAtLeastFor.isZero() && waited.compareTo(ORDINARY_WAIT) > 0
				&& waited.compareTo(lockAtLeastFor.dividedBy(2)) > 0;
	}

	/**
	 * The lock for one run of a job.
	 */
	private static final class RunLock extends AbstractSimpleLock {

		private final HeldLock lock;

		RunLock(LockConfiguration configuration, HeldLock lock) {
			super(configuration);
			this.lock = lock;
		}

		@Override
		protected void doUnlock() {
			// Call getUnlockTime() before reading the clock: it returns at least the
			// current time, so the reverse order could delay a release that is due
			Instant unlockTime = this.lockConfiguration.getUnlockTime();
			Duration remaining = Duration.between(ClockProvider.now(), unlockTime);
			if (remaining.isZero() || remaining.isNegative()) {
				this.lock.release();
				return;
			}
			try {
				this.lock.releaseAfter(remaining);
			}
			catch (VrException ex) {
				logger.warn("The lock of job '" + UserText.of(this.lockConfiguration.getName())
						+ "' may remain held for the full lockAtMostFor (" + this.lockConfiguration.getLockAtMostFor()
						+ ") unless the group responds before this application stops", ex);
			}
		}

		@Override
		protected Optional<SimpleLock> doExtend(LockConfiguration configuration) {
			boolean extended = this.lock.isHeld() && this.lock.renew(configuration.getLockAtMostFor());
			return extended ? Optional.of(new RunLock(configuration, this.lock)) : Optional.empty();
		}

	}

}
