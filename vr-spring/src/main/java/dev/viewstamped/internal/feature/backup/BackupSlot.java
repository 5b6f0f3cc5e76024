package dev.viewstamped.internal.feature.backup;

import java.time.Duration;
import java.util.function.LongSupplier;

import dev.viewstamped.ReplicaUnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * Lets one backup run at a time. A backup that makes no progress for
 * {@link #STALL_TIMEOUT} can be displaced by a new one, because a thread that is blocked
 * in a write cannot be aborted. The displaced backup fails if it ever continues.
 */
public final class BackupSlot {

	public static final Duration STALL_TIMEOUT = Duration.ofSeconds(30);

	private final LongSupplier nanoTime;

	private volatile @Nullable Claim current;

	private volatile boolean closed;

	BackupSlot(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	/**
	 * Claim the right to take a backup.
	 * @throws BackupBusyException if another backup is making progress
	 */
	synchronized Claim claim() {
		if (isTaken()) {
			throw new BackupBusyException();
		}
		Claim claim = new Claim();
		this.current = claim;
		return claim;
	}

	boolean isTaken() {
		Claim claim = this.current;
		return claim != null && this.nanoTime.getAsLong() - claim.progressNanos < STALL_TIMEOUT.toNanos();
	}

	/**
	 * Make the running backup and all later ones fail.
	 */
	void close() {
		this.closed = true;
	}

	private synchronized void release(Claim claim) {
		if (this.current == claim) {
			this.current = null;
		}
	}

	/**
	 * The right to take a backup.
	 */
	final class Claim implements AutoCloseable {

		private volatile long progressNanos = BackupSlot.this.nanoTime.getAsLong();

		/**
		 * Record that the backup is making progress.
		 * @throws ReplicaUnavailableException if it must end
		 */
		void renew() {
			if (BackupSlot.this.closed) {
				throw new ReplicaUnavailableException("This instance is stopping. Ask another replica");
			}
			if (BackupSlot.this.current != this) {
				throw new ReplicaUnavailableException(
						"The backup made no progress for %s s, and another one has taken its place"
							.formatted(STALL_TIMEOUT.toSeconds()));
			}
			this.progressNanos = BackupSlot.this.nanoTime.getAsLong();
		}

		@Override
		public void close() {
			release(this);
		}

	}

}
