package dev.viewstamped.internal.protocol.replica.clock;

import java.util.SplittableRandom;

import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Tests for {@link RateMeter} with the default timing.
 */
class RateMeterTests {

	private static final long MILLI = 1_000_000;

	private static final long HEARTBEAT = 100 * MILLI;

	private final RateMeter meter = new RateMeter(new ReplicaTiming(HEARTBEAT, 1000 * MILLI, true));

	private final SplittableRandom random = new SplittableRandom(1);

	private long nowNanos;

	private long peerNanos = -123_456_789_000L;

	private double peerRate = 1;

	@Test
	void unknownRateDoesNotCount() {
		exchange(1.9, 1, 2);
		assertThat(this.meter.rate()).isNaN();
		assertThat(this.meter.countsForLeases()).isFalse();
		exchange(1.5, 1, 2);
		assertThat(this.meter.rate()).isCloseTo(1, within(0.002));
		assertThat(this.meter.countsForLeases()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(doubles = { 0.1, 0.8, 0.94, 0.96, 1.04, 1.06, 1.2, 3 })
	void changedRateIsMeasured(double rate) {
		exchange(5, 1, 2);
		this.peerRate = rate;
		exchange(4.5, 1, 2);
		assertThat(this.meter.rate()).isCloseTo(rate, within(0.01));
		assertThat(this.meter.countsForLeases()).isEqualTo(Math.abs(rate - 1) < 0.05);
	}

	@Test
	void fastClockStopsCountingWithinThreeSeconds() {
		for (int tenths = 0; tenths < 50; tenths++) {
			this.peerRate = 1;
			exchange(5 + tenths / 10.0, 1, 2);
			assertThat(this.meter.countsForLeases()).isTrue();
			this.peerRate = 1.2;
			exchange(3, 1, 2);
			assertThat(this.meter.countsForLeases()).isFalse();
		}
	}

	@Test
	void bothBoundsMustBeWithinTheTolerance() {
		for (long millis = 0; millis <= 5000; millis += 1020) {
			this.meter.add(millis * MILLI, (millis + 20) * MILLI, millis * MILLI * 104 / 100);
		}
		assertThat(this.meter.rate()).isCloseTo(1.04, within(0.001));
		assertThat(this.meter.countsForLeases()).isFalse();
	}

	@Test
	void distantMemberCountsAfterFiftyRoundTrips() {
		exchange(7, 150, 160);
		assertThat(this.meter.countsForLeases()).isFalse();
		exchange(4, 150, 160);
		assertThat(this.meter.countsForLeases()).isTrue();
	}

	@Test
	void loadDoesNotInterruptLeases() {
		exchange(4, 1, 2);
		for (int second = 0; second < 200; second++) {
			exchange(1, 1 + this.random.nextInt(900), 1500);
			assertThat(this.meter.countsForLeases()).isTrue();
		}
	}

	@Test
	void pauseOrPartitionDoesNotInterruptLeases() {
		exchange(4, 1, 2);
		this.nowNanos += 60_000 * MILLI;
		this.peerNanos += 60_000 * MILLI;
		for (int i = 0; i < 40; i++) {
			exchange(0.1, 1, 2);
			assertThat(this.meter.countsForLeases()).isTrue();
		}
	}

	/**
	 * The member has restarted on another machine, or one of the machines was suspended.
	 */
	@ParameterizedTest
	@ValueSource(longs = { -86_400, -3, 3, 86_400 })
	void jumpOfTheClockIsNotTakenForARate(long seconds) {
		exchange(4, 1, 2);
		this.peerNanos += seconds * 1000 * MILLI;
		for (int i = 0; i < 34; i++) {
			exchange(0.1, 1, 2);
			assertThat(this.meter.rate()).isCloseTo(1, within(0.002));
			assertThat(i < 19 && this.meter.countsForLeases()).isFalse();
		}
		assertThat(this.meter.countsForLeases()).isTrue();
	}

	/**
	 * Exchange a ping per heartbeat. The member reads its clock at a random point of each
	 * round trip.
	 */
	private void exchange(double seconds, long minRoundTripMillis, long maxRoundTripMillis) {
		for (long i = Math.round(seconds * 10); i > 0; i--) {
			long roundTrip = this.random.nextLong(minRoundTripMillis * MILLI, maxRoundTripMillis * MILLI);
			this.meter.add(this.nowNanos - roundTrip, this.nowNanos,
					this.peerNanos - (long) (this.random.nextLong(roundTrip) * this.peerRate));
			this.nowNanos += HEARTBEAT;
			this.peerNanos += (long) (HEARTBEAT * this.peerRate);
		}
	}

}
