package dev.viewstamped.internal.feature.backup;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BackupThrottle}.
 */
class BackupThrottleTests {

	private long nowNanos;

	@Test
	void idleGroupCausesNoPause() {
		assertThat(millisFor160Megabytes(0)).isEqualTo(640);
	}

	@Test
	void lightLoadHardlySlowsTheBackup() {
		assertThat(millisFor160Megabytes(20)).isBetween(641L, 800L);
	}

	@Test
	void busyGroupLimitsTheBackupToAboutSixteenMegabytesPerSecond() {
		assertThat(millisFor160Megabytes(10_000)).isEqualTo(640 * 17);
	}

	/**
	 * Simulate a backup that needs a millisecond for each slice.
	 */
	private long millisFor160Megabytes(long entriesPerSecond) {
		BackupThrottle throttle = new BackupThrottle(() -> this.nowNanos * entriesPerSecond / 1_000_000_000,
				(nanos) -> this.nowNanos += nanos);
		for (int slice = 0; slice < 640; slice++) {
			this.nowNanos += 1_000_000;
			throttle.processed(BackupThrottle.SLICE_BYTES);
		}
		return this.nowNanos / 1_000_000;
	}

}
