package dev.viewstamped.internal.feature.backup;

import dev.viewstamped.ReplicaUnavailableException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link BackupSlot}.
 */
class BackupSlotTests {

	private long nowNanos;

	private final BackupSlot slot = new BackupSlot(() -> this.nowNanos);

	@Test
	void backupThatMakesProgressKeepsTheSlot() {
		try (BackupSlot.Claim claim = this.slot.claim()) {
			for (int i = 0; i < 3; i++) {
				this.nowNanos += BackupSlot.STALL_TIMEOUT.toNanos() - 1;
				assertThatExceptionOfType(BackupBusyException.class).isThrownBy(this.slot::claim);
				claim.renew();
			}
		}
		assertThat(this.slot.isTaken()).isFalse();
	}

	@Test
	void stalledBackupLosesTheSlotToTheNext() {
		BackupSlot.Claim stalled = this.slot.claim();
		this.nowNanos += BackupSlot.STALL_TIMEOUT.toNanos();
		BackupSlot.Claim next = this.slot.claim();
		assertThatExceptionOfType(ReplicaUnavailableException.class).isThrownBy(stalled::renew)
			.withMessageContaining("no progress");
		stalled.close();
		assertThat(this.slot.isTaken()).isTrue();
		next.renew();
	}

	@Test
	void stopEndsTheRunningBackup() {
		BackupSlot.Claim claim = this.slot.claim();
		this.slot.close();
		assertThatExceptionOfType(ReplicaUnavailableException.class).isThrownBy(claim::renew)
			.withMessageContaining("stopping");
	}

}
