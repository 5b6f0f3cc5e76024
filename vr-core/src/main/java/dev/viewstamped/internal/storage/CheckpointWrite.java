package dev.viewstamped.internal.storage;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The permit, progress and rate limit of the one checkpoint file that may be written in
 * the background at a time. Thread-safe.
 */
final class CheckpointWrite {

	/**
	 * The factor by which the rate limit rises during shutdown, when the journal no
	 * longer needs the disk bandwidth.
	 */
	private static final int SHUTDOWN_RATE_FACTOR = 4;

	private final JournalContext context;

	/** Held from the time a checkpoint is offered until it has been written. */
	private final Semaphore permit = new Semaphore(1);

	private volatile boolean hurried;

	private volatile long writtenBytes;

	CheckpointWrite(JournalContext context) {
		this.context = context;
	}

	/**
	 * Wait until no checkpoint is being written, and acquire the permit to write the next
	 * one.
	 * @return whether the next checkpoint may be offered
	 */
	boolean awaitPermit(long timeoutNanos) {
		try {
			return this.permit.tryAcquire(timeoutNanos, TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	boolean isInProgress() {
		return this.permit.availablePermits() == 0;
	}

	/** Record the size of the file so far and, unless it is urgent, keep to the rate. */
	void pace(long bytes, boolean urgent) {
		long addedBytes = bytes - this.writtenBytes;
		this.writtenBytes = bytes;
		this.context.lanes().pause(urgent ? 0 : addedBytes * 1_000_000_000 / bytesPerSecond());
	}

	void end() {
		this.writtenBytes = 0;
		// Drain first, so that the semaphore never has two permits. Both a checkpoint
		// write and a rewrite of the whole state may call this for the same checkpoint
		this.permit.drainPermits();
		this.permit.release();
	}

	/**
	 * Raise the rate, because the replica is shutting down.
	 * @return the new rate in bytes per second
	 */
	long hurry() {
		this.hurried = true;
		return bytesPerSecond();
	}

	boolean isHurried() {
		return this.hurried;
	}

	private long bytesPerSecond() {
		return this.context.options().checkpointBytesPerSecond() * (this.hurried ? SHUTDOWN_RATE_FACTOR : 1);
	}

	long writtenBytes() {
		return this.writtenBytes;
	}

}
