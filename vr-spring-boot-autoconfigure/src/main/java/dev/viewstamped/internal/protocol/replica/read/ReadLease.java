package dev.viewstamped.internal.protocol.replica.read;

import java.util.HashSet;
import java.util.Set;

import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.Time;
import org.jspecify.annotations.Nullable;

/**
 * The lease of a primary (§6.3.1), during which no later view can begin, so that it may
 * answer reads without asking a quorum. It lasts from when the primary asked for it, less
 * what clocks may differ; backups count from when they were asked, which is later, and
 * longer.
 * <p>
 * The monotonic clock may stand still while a virtual machine is suspended, and the wall
 * clock may be set; so the lease has ended when they disagree on how long it has lasted.
 */
public final class ReadLease {

	/** Clocks are taken to run at most by this part faster or slower than true time. */
	private static final int DRIFT_PART = 20;

	private final ReplicaState state;

	private final long lengthNanos;

	private final Set<Integer> grantedBy = new HashSet<>();

	/** Whether grants to the latest question count. */
	private boolean asking;

	private long askedNanos;

	private long askedWallNanos;

	private @Nullable Term term;

	public ReadLease(ReplicaState state) {
		this.state = state;
		this.lengthNanos = state.timing().leaseNanos();
		this.askedNanos = state.nowNanos() - this.lengthNanos;
	}

	/**
	 * For how long whoever grants a lease is bound, by its own clock.
	 */
	static long grantedNanos(long leaseNanos) {
		return leaseNanos + leaseNanos / DRIFT_PART;
	}

	/**
	 * For how long a lease may be used, by the clock of its holder.
	 */
	private static long usableNanos(long leaseNanos) {
		return leaseNanos - leaseNanos / DRIFT_PART;
	}

	/**
	 * Members are asked for a lease now, for the first time in this round: one that is
	 * asked again may have granted it at the first time.
	 */
	void ask() {
		this.asking = this.lengthNanos > 0;
		this.askedNanos = this.state.time().monotonicNanos();
		this.askedWallNanos = this.state.time().wallClockNanos();
		this.grantedBy.clear();
		consider();
	}

	/**
	 * A member has granted what it was asked for in the latest round.
	 */
	void granted(int memberId) {
		this.grantedBy.add(memberId);
		consider();
	}

	private void consider() {
		if (this.asking && this.grantedBy.size() + 1 >= this.state.quorums().needed()) {
			this.asking = false;
			long usable = usableNanos(this.lengthNanos);
			this.term = new Term(this.state.epoch(), this.state.view(), this.askedNanos, this.askedWallNanos, usable,
					usable / DRIFT_PART);
		}
	}

	/**
	 * Give the lease up, and count no grant of an earlier question.
	 */
	void drop() {
		this.term = null;
		this.asking = false;
	}

	/**
	 * Whether it is time to ask again, so that there is a lease when a read comes.
	 */
	boolean isRenewalDue() {
		long interval = Math.min(this.state.timing().heartbeatIntervalNanos(), this.lengthNanos / 3);
		return this.lengthNanos > 0 && this.state.nowNanos() - this.askedNanos >= interval;
	}

	/**
	 * Whether no later view can have begun until now, by clocks that are read now.
	 */
	boolean isHeld() {
		Term current = this.term;
		return current != null && this.state.isPrimary() && current.epoch() == this.state.epoch()
				&& current.view() == this.state.view() && current.lasts(this.state.time());
	}

	/**
	 * Look at the clocks, so that one that is set back now does not hide later that the
	 * other one stands still.
	 */
	void tick() {
		if (!isHeld()) {
			this.term = null;
		}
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
