package dev.viewstamped.internal.protocol.replica.checkpoint;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CheckpointThrottle}.
 */
class CheckpointThrottleTests {

	private final CheckpointThrottle throttle = new CheckpointThrottle(1000);

	private long nanos;

	@Test
	void firstCheckpointDoesNotChangeRank() {
		take(1000, 900);
		assertThat(this.throttle.rank()).isZero();
	}

	@Test
	void rankIncreasesWhenCheckpointsAreExpensive() {
		take(1000, 100);
		take(1000, 101);
		assertThat(this.throttle.rank()).isEqualTo(1);
		take(1000, 1000);
		assertThat(this.throttle.rank()).isEqualTo(2);
	}

	@Test
	void rankIsUnchangedWhenCostIsModerate() {
		take(1000, 100);
		take(1000, 101);
		take(1000, 100);
		take(1000, 30);
		assertThat(this.throttle.rank()).isEqualTo(1);
	}

	@Test
	void rankDecreasesWhenCheckpointsAreCheap() {
		take(1000, 100);
		take(1000, 500);
		take(1000, 500);
		take(1000, 25);
		assertThat(this.throttle.rank()).isEqualTo(1);
		take(1000, 0);
		take(1000, 0);
		assertThat(this.throttle.rank()).isZero();
	}

	@Test
	void memoryLimitTakesPrecedenceOverTime() {
		take(1000, 100);
		take(1000, 900, 500);
		take(1000, 900, 500);
		assertThat(this.throttle.rank()).isEqualTo(2);
		take(1000, 900, 501);
		assertThat(this.throttle.rank()).as("twice the amount would exceed the limit").isEqualTo(2);
		take(1000, 900, 1001);
		assertThat(this.throttle.rank()).isEqualTo(1);
	}

	private void take(long interval, long cost) {
		take(interval, cost, 0);
	}

	private void take(long interval, long cost, long newBytes) {
		this.throttle.started(this.nanos);
		this.throttle.completed(this.nanos + cost, newBytes);
		this.nanos += interval;
	}

}
