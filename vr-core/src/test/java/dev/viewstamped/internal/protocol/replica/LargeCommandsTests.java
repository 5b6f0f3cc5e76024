package dev.viewstamped.internal.protocol.replica;

import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the admission of large commands by a primary with little memory.
 */
class LargeCommandsTests {

	private static final int LARGE = 64 * 1024;

	/**
	 * The limit on uncommitted entries, and the throttling allowance, as a number of
	 * large commands.
	 */
	private static final int ALLOWED = 10;

	private final CheckpointedGroup group = new CheckpointedGroup(3, 1 << 16, 0, 4L * ALLOWED * LARGE).bootstrapped();

	LargeCommandsTests() {
		this.group.write(5 * CheckpointedGroup.INTERVAL_OPS, 50);
	}

	@Test
	void largeCommandsAreThrottledWhileMemberFetchesCheckpoint() {
		restartWithoutPages();
		assertThat(writeUntilRefused()).isEqualTo(ALLOWED);
		assertThat(this.group.tryWrite(LARGE - 1)).isTrue();
		this.group.heal();
		this.group.runUntil(() -> this.group.hasCaughtUp(2));
		this.group.run(TickedProcesses.TIMEOUT_NANOS);
		assertThat(writeUntilRefused()).isGreaterThan(ALLOWED);
	}

	@Test
	void largeCommandsContinueAtLowerRateWhenMemberNeverCatchesUp() {
		restartWithoutPages();
		writeUntilRefused();
		this.group.run(10 * TickedProcesses.TIMEOUT_NANOS);
		assertThat(writeUntilRefused()).isEqualTo(ALLOWED);
	}

	@Test
	void largeCommandsAreNotThrottledWhenMemberIsDown() {
		this.group.crash(2);
		this.group.run(2 * TickedProcesses.TIMEOUT_NANOS);
		this.group.write(5 * CheckpointedGroup.INTERVAL_OPS, 50);
		assertThat(writeUntilRefused()).isGreaterThan(ALLOWED);
	}

	@Test
	void smallCommandIsAdmittedWhenLargeCommandsAreRejected() {
		this.group.delay((from, to, message) -> message instanceof PrepareOk);
		long before = this.group.report(0).opNumber();
		for (int i = 0; i < ALLOWED + 2; i++) {
			this.group.submit(LARGE);
		}
		assertThat(this.group.lastRefusal()).isNotNull();
		assertThat(this.group.report(0).opNumber() - before).isLessThan(ALLOWED);
		this.group.submit(100);
		assertThat(this.group.lastRefusal()).isNull();
	}

	private void restartWithoutPages() {
		this.group.crash(2);
		this.group.write(5 * CheckpointedGroup.INTERVAL_OPS, 50);
		this.group.deliverOnly((from, to, message) -> !(message instanceof NewPages));
		this.group.start(2);
		this.group.run(TickedProcesses.TIMEOUT_NANOS);
	}

	private int writeUntilRefused() {
		int written = 0;
		while (written <= ALLOWED && this.group.tryWrite(LARGE)) {
			written++;
		}
		return written;
	}

}
