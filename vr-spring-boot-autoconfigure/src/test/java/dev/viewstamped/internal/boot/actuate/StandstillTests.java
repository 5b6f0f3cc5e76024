package dev.viewstamped.internal.boot.actuate;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StandstillTests {

	private long nowNanos;

	private final Standstill standstill = new Standstill(() -> this.nowNanos);

	@Test
	void onlyUnfinishedWorkWithoutProgressStalls() {
		assertThat(after(0)).isFalse();
		assertThat(after(600)).isFalse();
		assertThat(after(600, "1%")).isFalse();
		assertThat(after(59, "1%")).isFalse();
		assertThat(after(59, "2%")).isFalse();
		assertThat(after(60, "2%")).isTrue();
		assertThat(after(1, "3%")).isFalse();
	}

	private boolean after(int seconds, String... progress) {
		this.nowNanos += Duration.ofSeconds(seconds).toNanos();
		return this.standstill.isReachedWith(List.of(progress));
	}

}
