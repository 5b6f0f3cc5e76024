package dev.viewstamped.internal.protocol.replica.clock;

import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WallClockSamples}, with a heartbeat of 100 and a timeout of 1000.
 */
class WallClockSamplesTests {

	private final WallClockSamples samples = new WallClockSamples(new ReplicaTiming(100, 1000, false));

	@Test
	void sampleIsWidenedByATenthOfItsAgeUntilItExpires() {
		this.samples.add(new Interval(0, 2), 0);
		assertThat(this.samples.sample(300)).isEqualTo(new Interval(-30, 32));
		assertThat(this.samples.sample(301)).isNull();
		assertThat(this.samples.latest()).isEqualTo(new Interval(0, 2));
	}

	@Test
	void onlyANarrowerReadingReplacesASampleThatItOverlaps() {
		this.samples.add(new Interval(0, 2), 0);
		this.samples.add(new Interval(0, 30), 100);
		assertThat(this.samples.sample(100)).isEqualTo(new Interval(-10, 12));
		this.samples.add(new Interval(0, 30), 200);
		assertThat(this.samples.sample(200)).isEqualTo(new Interval(0, 30));
	}

	@Test
	void readingOfAClockThatWasSetReplacesTheSample() {
		this.samples.add(new Interval(0, 2), 0);
		this.samples.add(new Interval(13, 500), 100);
		assertThat(this.samples.sample(100)).isEqualTo(new Interval(13, 500));
	}

	@Test
	void widerReadingTakesOverWhenTheSampleExpires() {
		this.samples.add(new Interval(0, 2), 0);
		this.samples.add(new Interval(0, 200), 300);
		assertThat(this.samples.sample(310)).isEqualTo(new Interval(-1, 201));
	}

	@Test
	void readingWiderThanTheTimeoutIsIgnored() {
		this.samples.add(new Interval(0, 1001), 0);
		assertThat(this.samples.sample(0)).isNull();
	}

}
