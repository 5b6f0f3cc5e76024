package dev.viewstamped.internal.protocol.replica.checkpoint;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CheckpointThrottle}.
 */
class CheckpointThrottleTests {

	private final CheckpointThrottle stride = new CheckpointThrottle(1000);

	private long nanos;

	@Test
	void firstCheckpointTellsNothing() {
		take(1000, 900);
		assertThat(this.stride.rank()).isZero();
	}

	@Test
	void fewerAreTakenIfTheyCostTooMuch() {
		take(1000, 100);
		take(1000, 101);
		assertThat(this.stride.rank()).isEqualTo(1);
		take(1000, 1000);
		assertThat(this.stride.rank()).isEqualTo(2);
	}

	@Test
	void sameAreTakenIfTheyCostAFairShare() {
		take(1000, 100);
		take(1000, 101);
		take(1000, 100);
		take(1000, 30);
		assertThat(this.stride.rank()).isEqualTo(1);
	}

	@Test
	void moreAreTakenIfTheyCostLittle() {
		take(1000, 100);
		take(1000, 500);
		take(1000, 500);
		take(1000, 25);
		assertThat(this.stride.rank()).isEqualTo(1);
		take(1000, 0);
		take(1000, 0);
		assertThat(this.stride.rank()).isZero();
	}

	@Test
	void memoryCountsMoreThanTime() {
		take(1000, 100);
		take(1000, 900, 500);
		take(1000, 900, 500);
		assertThat(this.stride.rank()).isEqualTo(2);
		take(1000, 900, 501);
		assertThat(this.stride.rank()).as("twice the amount would exceed the limit").isEqualTo(2);
		take(1000, 900, 1001);
		assertThat(this.stride.rank()).isEqualTo(1);
	}

	private void take(long interval, long cost) {
		take(interval, cost, 0);
	}

	private void take(long interval, long cost, long newBytes) {
		this.stride.started(this.nanos);
		this.stride.completed(this.nanos + cost, newBytes);
		this.nanos += interval;
	}

}
