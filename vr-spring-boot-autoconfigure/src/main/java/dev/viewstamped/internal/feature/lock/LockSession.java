package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LockCommands.EndLease;
import dev.viewstamped.internal.feature.lock.LockCommands.RenewSession;
import dev.viewstamped.internal.protocol.replica.port.Time;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Client side of a process's session with the lock service, whose single lease it renews
 * to keep the process's locks alive. Once it has ended it never comes back, and with it
 * its locks.
 */
final class LockSession {

	private static final Log logger = LogFactory.getLog(LockSession.class);

	/** Parts of a lease after which it is renewed. */
	private static final int RENEWALS = 3;

	private final UUID id;

	private final String process;

	private final Duration lease;

	private final VrOperations operations;

	private final Time time;

	private final AtomicLong claims = new AtomicLong();

	private volatile LeaseDeadline term;

	private volatile boolean ended;

	private volatile long usedNanos;

	/** Whether the latest renewal has failed, as when the group is busy. */
	private volatile boolean failed;

	/** When a renewal was sent last. Belongs to the thread that renews. */
	private long sentNanos;

	private LockSession(UUID id, String process, Duration lease, VrOperations operations, Time time,
			LeaseDeadline term) {
		this.id = id;
		this.process = process;
		this.lease = lease;
		this.operations = operations;
		this.time = time;
		this.term = term;
		this.sentNanos = term.sinceNanos();
		this.usedNanos = term.sinceNanos();
	}

	/**
	 * Open a session.
	 * @param id its identity, which no other one may have
	 * @param process the process, for operators
	 */
	static CompletableFuture<LockSession> open(UUID id, String process, Duration lease, VrOperations operations,
			Time time) {
		LeaseDeadline term = LeaseDeadline.begin(lease, time);
		return operations.submit(new RenewSession(id, process, lease.toMillis(), true))
			.thenApply((opened) -> new LockSession(id, process, lease, operations, time, term));
	}

	UUID id() {
		return this.id;
	}

	LockRequestId nextClaim() {
		this.usedNanos = this.time.monotonicNanos();
		return new LockRequestId(this.id, this.claims.incrementAndGet());
	}

	/**
	 * Whether no claim was made for the time of a lease.
	 */
	boolean isUnused() {
		return this.time.monotonicNanos() - this.usedNanos > this.lease.toNanos();
	}

	/**
	 * For how long the group keeps the locks at least if it hears no more of this
	 * process.
	 * @return nanoseconds, 0 if the session has ended
	 */
	long remainingNanos() {
		long left = this.ended ? 0 : this.term.remainingNanos(this.time);
		if (left == 0) {
			// Whoever has seen it acts on it, so that no answer that comes late changes
			// it
			this.ended = true;
		}
		return left;
	}

	boolean isOpen() {
		return remainingNanos() > 0;
	}

	/**
	 * Renew the lease if it is time to.
	 */
	void renew() {
		LeaseDeadline next = LeaseDeadline.begin(this.lease, this.time);
		if (!this.failed && next.sinceNanos() - this.sentNanos < this.lease.toNanos() / RENEWALS) {
			return;
		}
		this.failed = false;
		this.sentNanos = next.sinceNanos();
		this.operations
			.submit(new RenewSession(this.id, this.process, this.lease.toMillis(), false),
					this.lease.dividedBy(RENEWALS))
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

	private synchronized void extend(LeaseDeadline next) {
		if (next.sinceNanos() - this.term.sinceNanos() > 0) {
			this.term = next;
		}
	}

	/**
	 * Rely on the session no more. Another one may be opened in its place.
	 */
	void end() {
		this.ended = true;
	}

	/**
	 * The command that ends the session in the group, and its locks.
	 */
	EndLease ending() {
		return new EndLease(LockRequestId.ofSession(this.id), 0);
	}

}
