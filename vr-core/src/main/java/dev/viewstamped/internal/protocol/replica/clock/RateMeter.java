package dev.viewstamped.internal.protocol.replica.clock;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import org.jspecify.annotations.Nullable;

/**
 * Measures how fast another member's monotonic clock runs compared with this replica's.
 * Leases depend on that rate. A machine cannot check its monotonic clock against its own
 * wall clock, because NTP adjusts the speed of both.
 * <p>
 * The member reads its clock at some point between a ping and the response, so two such
 * exchanges bound the rate from both sides. The meter retains the quickest exchange of
 * each period, and uses the latest two that are far enough apart. Slow round trips
 * therefore delay a measurement, but do not make it less precise.
 */
public final class RateMeter {

	/**
	 * The fraction by which a member's clock rate may deviate from this replica's. Read
	 * leases stay safe up to twice this deviation, because the primary and the backups
	 * each apply it as a safety margin.
	 */
	public static final double TOLERANCE = 0.05;

	/** The length of a sampling period, unless the view-change timeout is shorter. */
	private static final long PERIOD_NANOS = 1_000_000_000;

	/**
	 * The minimum time between the two pings that measure a clock rate, in round-trip
	 * times. Each reading is uncertain by one round trip, so the error is at most 4%.
	 */
	private static final int MIN_ROUND_TRIPS_APART = 50;

	/**
	 * The number of sampling periods to retain. It exceeds
	 * {@link #MIN_ROUND_TRIPS_APART}, so that a rate can be measured even if a round trip
	 * takes a whole period.
	 */
	private static final int RETAINED_PERIODS = 64;

	/**
	 * If the offset between two members' monotonic clocks changes by more than this many
	 * view-change timeouts, a clock has jumped and the measurement starts over.
	 */
	private static final int JUMP_TIMEOUTS = 2;

	private final long timeoutNanos;

	private final long periodNanos;

	/** The quickest ping exchange of each completed sampling period, oldest first. */
	private final List<Exchange> history = new ArrayList<>();

	/** The quickest ping exchange of the current sampling period. */
	private @Nullable Exchange quickest;

	private long periodStartNanos;

	private @Nullable Rate rate;

	private boolean keepsPace;

	public RateMeter(ReplicaTiming timing) {
		this.timeoutNanos = timing.viewChangeTimeoutNanos();
		this.periodNanos = Math.min(PERIOD_NANOS, this.timeoutNanos);
	}

	/**
	 * Record a ping and its response.
	 * @param sentNanos when the ping was sent
	 * @param receivedNanos when the response arrived
	 * @param peerNanos the member's monotonic clock in the response
	 */
	public void add(long sentNanos, long receivedNanos, long peerNanos) {
		if (receivedNanos - sentNanos <= this.timeoutNanos) {
			add(new Exchange(sentNanos, receivedNanos, peerNanos));
		}
	}

	private void add(Exchange exchange) {
		Exchange before = this.quickest;
		if (before == null || hasJumped(before, exchange)) {
			startOver();
			startPeriod(exchange);
		}
		else if (exchange.receivedNanos() - this.periodStartNanos >= this.periodNanos) {
			if (this.history.size() == RETAINED_PERIODS) {
				this.history.removeFirst();
			}
			this.history.add(before);
			measure(before);
			startPeriod(exchange);
		}
		else if (exchange.roundTripNanos() <= before.roundTripNanos()) {
			this.quickest = exchange;
		}
	}

	/**
	 * Return whether the clocks disagree on the time between two exchanges by more than
	 * any rate explains. The member has then restarted with another origin of its clock,
	 * or one of the two machines was suspended.
	 */
	private boolean hasJumped(Exchange before, Exchange after) {
		return !before.offset().widenedBy(JUMP_TIMEOUTS * this.timeoutNanos).overlaps(after.offset());
	}

	private void startOver() {
		this.history.clear();
		this.quickest = null;
		this.keepsPace = false;
	}

	private void startPeriod(Exchange first) {
		this.quickest = first;
		this.periodStartNanos = first.receivedNanos();
	}

	/**
	 * Measure the clock rate between a ping exchange and the latest one that is long
	 * enough before it. If there is none, the previous measurement remains.
	 */
	private void measure(Exchange later) {
		for (int i = this.history.size() - 2; i >= 0; i--) {
			Exchange earlier = this.history.get(i);
			long shortestNanos = later.sentNanos() - earlier.receivedNanos();
			long roundTripNanos = Math.max(earlier.roundTripNanos(), later.roundTripNanos());
			if (shortestNanos >= Math.max(this.periodNanos, MIN_ROUND_TRIPS_APART * roundTripNanos)) {
				double elapsedNanos = later.peerNanos() - earlier.peerNanos();
				this.rate = new Rate(elapsedNanos / (later.receivedNanos() - earlier.sentNanos()),
						elapsedNanos / shortestNanos);
				this.keepsPace = this.rate.isWithin(TOLERANCE);
				return;
			}
		}
	}

	/**
	 * Return the last measured speed of the member's clock relative to this replica's, or
	 * {@code NaN} if unknown. The measurement may predate a restart of the member.
	 */
	public double rate() {
		return (this.rate != null) ? this.rate.estimate() : Double.NaN;
	}

	/**
	 * Return whether the primary may count this member towards a read lease. That
	 * requires the member's clock rate to be measured and within {@link #TOLERANCE}.
	 */
	public boolean countsForLeases() {
		return this.keepsPace;
	}

	private record Exchange(long sentNanos, long receivedNanos, long peerNanos) {

		long roundTripNanos() {
			return this.receivedNanos - this.sentNanos;
		}

		Interval offset() {
			return Interval.ofReading(this.peerNanos, this.sentNanos, this.receivedNanos);
		}

	}

}
