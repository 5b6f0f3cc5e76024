package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LockCommands.EndLease;
import dev.viewstamped.internal.feature.lock.LockCommands.RenewSession;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

/**
 * Client side of a process's lock session. Renews the single lease that keeps the
 * process's locks alive. A session that has ended cannot be resumed, and its locks are
 * lost.
 */
final class LockSession {

	private static final Log logger = NonBlockingLog.of(LockSession.class);

	private static final int RENEWALS_PER_LEASE = 3;

	private final UUID id;

	private final String process;

	private final Duration lease;

	private final VrOperations operations;

	private final Time time;

	private final AtomicLong requestCounter = new AtomicLong();

	private volatile LeaseDeadline leaseDeadline;

	private volatile boolean ended;

	private volatile long usedNanos;

	/** Whether the latest renewal failed, for example because the group was busy. */
	private volatile boolean failed;

	/** When the last renewal was sent. Accessed only by the renewing thread. */
	private long sentNanos;

	private LockSession(UUID id, String process, Duration lease, VrOperations operations, Time time,
			LeaseDeadline leaseDeadline) {
		this.id = id;
		this.process = process;
		this.lease = lease;
		this.operations = operations;
		this.time = time;
		this.leaseDeadline = leaseDeadline;
		this.sentNanos = leaseDeadline.sinceNanos();
		this.usedNanos = leaseDeadline.sinceNanos();
	}

	static CompletableFuture<LockSession> open(UUID id, String process, Duration lease, VrOperations operations,
			Time time) {
		LeaseDeadline leaseDeadline = LeaseDeadline.startingNow(lease, time);
		return operations.submit(new RenewSession(id, process, lease.toMillis(), true))
			.thenApply((_) -> new LockSession(id, process, lease, operations, time, leaseDeadline));
	}

	UUID id() {
		return this.id;
	}

	LockRequestId nextRequestId() {
		this.usedNanos = this.time.monotonicNanos();
		return new LockRequestId(this.id, this.requestCounter.incrementAndGet());
	}

	/**
	 * Return whether no lock has been requested for a full lease period.
	 */
	boolean isIdle() {
		return this.time.monotonicNanos() - this.usedNanos > this.lease.toNanos();
	}

	/**
	 * Return the minimum time for which the group retains the session's locks without
	 * further renewal.
	 * @return the time in nanoseconds, or 0 if the session has ended
	 */
	long remainingNanos() {
		long left = this.ended ? 0 : this.leaseDeadline.remainingNanos(this.time);
		if (left == 0) {
			// Make the expiry final. The caller now treats the locks as lost, so a late
			// renewal response must not revive the session
			this.ended = true;
		}
		return left;
	}

	boolean isOpen() {
		return remainingNanos() > 0;
	}

	void renew() {
		LeaseDeadline next = LeaseDeadline.startingNow(this.lease, this.time);
		if (!this.failed && next.sinceNanos() - this.sentNanos < this.lease.toNanos() / RENEWALS_PER_LEASE) {
			return;
		}
		this.failed = false;
		this.sentNanos = next.sinceNanos();
		this.operations
			.submit(new RenewSession(this.id, this.process, this.lease.toMillis(), false),
					this.lease.dividedBy(RENEWALS_PER_LEASE))
			.whenComplete((renewed, failure) -> {
				if (failure != null) {
					logger.debug("Failed to renew the lease of this instance's lock session; retrying", failure);
					this.failed = true;
				}
				else if (renewed.value()) {
					extend(next);
				}
				else {
					this.ended = true;
				}
			});
	}

	/** Tell the group from time to time that the process outlives this session. */
	void reportLoss() {
		long nowNanos = this.time.monotonicNanos();
		if (nowNanos - this.sentNanos >= this.lease.toNanos() / RENEWALS_PER_LEASE) {
			this.sentNanos = nowNanos;
			this.operations.submit(lossCommand()).whenComplete((_, failure) -> {
				if (failure != null) {
					logger.debug("Failed to report that this instance still runs a job; retrying", failure);
				}
			});
		}
	}

	private synchronized void extend(LeaseDeadline next) {
		if (next.sinceNanos() - this.leaseDeadline.sinceNanos() > 0) {
			this.leaseDeadline = next;
		}
	}

	/**
	 * Invalidate this session locally. A new session may then be opened.
	 */
	void end() {
		this.ended = true;
	}

	/**
	 * Return the command that ends this session in the group and releases its locks.
	 */
	EndLease endCommand() {
		return new EndLease(LockRequestId.ofSession(this.id), 0);
	}

	/**
	 * Variant of {@link #endCommand()} for a process that keeps running.
	 */
	EndLease lossCommand() {
		return new EndLease(LockRequestId.ofSession(this.id), EndLease.LOST);
	}

}
