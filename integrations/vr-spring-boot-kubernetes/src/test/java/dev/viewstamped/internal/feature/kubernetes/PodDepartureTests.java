package dev.viewstamped.internal.feature.kubernetes;

import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.spi.platform.PodName;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PodDepartureTests {

	private final FakeCluster cluster = new FakeCluster();

	private long nowNanos;

	@Test
	void isExpectedWhenOrdinalIsBeyondSetSize() {
		assertThat(departure(Sets.of(5).scaledTo(3), 3)).isTrue();
		assertThat(departure(Sets.of(5).scaledTo(3), 2)).isFalse();
		assertThat(departure(Sets.of(5), 4)).isFalse();
	}

	@Test
	void isNotExpectedWhenAllPodsAreRemoved() {
		assertThat(departure(Sets.of(3).scaledTo(0), 2)).isFalse();
		assertThat(departure(null, 2)).isFalse();
	}

	@Test
	void isExpectedWhenApiFailsReturnsFalseWithoutRetrying() {
		this.cluster.onRead = () -> {
			throw new IllegalStateException("no answer");
		};
		PodDeparture departure = new PodDeparture(this.cluster, new PodName("vr", 4), () -> this.nowNanos);
		assertThat(departure.isExpected()).isFalse();
		this.nowNanos += TimeUnit.SECONDS.toNanos(1);
		assertThat(departure.isExpected()).isFalse();
		assertThat(this.cluster.reads).isOne();
	}

	@Test
	void isExpectedReadsTheSetOnceASecond() {
		PodDeparture departure = new PodDeparture(this.cluster, new PodName("vr", 2), () -> this.nowNanos);
		assertThat(departure.isExpected()).isFalse();
		this.cluster.set = Sets.of(3).scaledTo(1);
		assertThat(departure.isExpected()).isFalse();
		this.nowNanos += TimeUnit.SECONDS.toNanos(1);
		assertThat(departure.isExpected()).isTrue();
		assertThat(this.cluster.reads).isEqualTo(2);
	}

	private boolean departure(@Nullable Sets set, int ordinal) {
		this.cluster.set = set;
		return new PodDeparture(this.cluster, new PodName("vr", ordinal), () -> this.nowNanos).isExpected();
	}

}
