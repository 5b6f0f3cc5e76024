package dev.viewstamped.internal.protocol.replica.read;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.Time;
import org.jspecify.annotations.Nullable;

/**
 * The lease of a primary (§6.3.1). No later view can start during the lease, so the
 * primary may serve reads without contacting a quorum. The primary measures the lease
 * from when it requested it, and subtracts an allowance for clock drift. Backups measure
 * it from when they received the request, which is later, and add the allowance.
 * <p>
 * The monotonic clock may stop while a virtual machine is suspended, and the wall clock
 * may be adjusted. The lease therefore ends if the two clocks disagree on the elapsed
 * time. Both clocks of a machine can also run at a wrong rate, so a grant counts only
 * while the rate of its member's clock is measured to be close to this replica's.
 */
public final class ReadLease {

	/** Clocks are assumed to drift from real time by at most one part in this many. */
	private static final int DRIFT_DIVISOR = 20;

	private final ReplicaState state;

	private final long lengthNanos;

	/**
	 * How often the lease was released. Grants for requests made before the latest
	 * release are ignored.
	 */
	private long releases;

	private long requestedNanos;

	private @Nullable Term term;

	/** The members whose grants make up the current lease. */
	private final List<Integer> termGrantedBy = new ArrayList<>();

	public ReadLease(ReplicaState state) {
		this.state = state;
		this.lengthNanos = state.timing().leaseNanos();
		this.requestedNanos = state.nowNanos() - this.lengthNanos;
	}

	/**
	 * Return how long a member that grants a lease is bound, by its own clock.
	 */
	static long grantedNanos(long leaseNanos) {
		return leaseNanos + leaseNanos / DRIFT_DIVISOR;
	}

	/**
	 * Return how long a lease may be used, by its holder's clock.
	 */
	private static long usableNanos(long leaseNanos) {
		return leaseNanos - leaseNanos / DRIFT_DIVISOR;
	}

	/**
	 * Record that the primary is requesting a lease. The lease is measured from now, even
	 * if the request is retransmitted, because a grant may answer the first transmission.
	 */
	Request request() {
		this.requestedNanos = this.state.time().monotonicNanos();
		Request request = new Request(this.requestedNanos, this.state.time().wallClockNanos(), this.releases,
				new HashSet<>());
		checkQuorum(request);
		return request;
	}

	void granted(Request request, int memberId) {
		if (this.state.clocks().countsForLeases(memberId) && request.grantedBy().add(memberId)) {
			checkQuorum(request);
		}
	}

	private void checkQuorum(Request request) {
		boolean counts = this.lengthNanos > 0 && request.releases() == this.releases
				&& (this.term == null || request.nanos() > this.term.sinceNanos());
		if (counts && request.grantedBy().size() + 1 == this.state.quorums().replication()) {
			long usable = usableNanos(this.lengthNanos);
			this.term = new Term(this.state.epoch(), this.state.view(), request.nanos(), request.wallNanos(), usable,
					usable / DRIFT_DIVISOR);
			this.termGrantedBy.clear();
			this.termGrantedBy.addAll(request.grantedBy());
		}
	}

	/**
	 * Release the lease, and ignore any grants in response to earlier requests.
	 */
	void drop() {
		this.term = null;
		this.releases++;
	}

	/**
	 * Return whether it is time to renew the lease, so that it is valid when a read
	 * arrives.
	 */
	boolean isRenewalDue() {
		long interval = Math.min(this.state.timing().heartbeatIntervalNanos(), this.lengthNanos / 3);
		return this.lengthNanos > 0 && this.state.nowNanos() - this.requestedNanos >= interval;
	}

	/**
	 * Read the clocks and return whether the lease is valid, in which case no later view
	 * can have started yet.
	 */
	boolean isHeld() {
		Term current = this.term;
		return current != null && this.state.isPrimary() && current.epoch() == this.state.epoch()
				&& current.view() == this.state.view() && current.lasts(this.state.time());
	}

	/**
	 * End the lease if it is invalid, or if a member that granted it turns out to have a
	 * wrong clock rate. The monotonic and wall clocks are compared on every tick, not
	 * only on reads, so that two successive clock faults cannot cancel out unnoticed.
	 */
	void tick() {
		if (!isHeld() || !this.termGrantedBy.stream().allMatch(this.state.clocks()::countsForLeases)) {
			this.term = null;
		}
	}

	/** The lease request of one round. The lease starts at the request's time. */
	record Request(long nanos, long wallNanos, long releases, Set<Integer> grantedBy) {
	}

	/**
	 * The period for which a lease is valid.
	 *
	 * @param epoch the epoch in which the lease was requested
	 * @param view the view in which the lease was requested
	 * @param sinceNanos the time of the request, on the monotonic clock
	 * @param sinceWallNanos the time of the request, on the wall clock
	 * @param usableNanos how long the holder may use the lease
	 * @param toleranceNanos how much the two clocks may disagree on the elapsed time
	 */
	private record Term(long epoch, long view, long sinceNanos, long sinceWallNanos, long usableNanos,
			long toleranceNanos) {

		boolean lasts(Time time) {
			long elapsed = time.monotonicNanos() - this.sinceNanos;
			long wallElapsed = time.wallClockNanos() - this.sinceWallNanos;
			return elapsed < this.usableNanos && Math.abs(wallElapsed - elapsed) <= this.toleranceNanos;
		}

	}

}
