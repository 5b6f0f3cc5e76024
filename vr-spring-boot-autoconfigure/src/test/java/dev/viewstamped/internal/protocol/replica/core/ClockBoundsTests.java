package dev.viewstamped.internal.protocol.replica.core;

import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.replica.LoneReplica;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClockBounds} in a group of three with a clock tolerance of 100.
 */
class ClockBoundsTests {

	private static final long TRUE_TIME = 1_000_000;

	private static final long TOLERANCE = 100;

	private final LoneReplica replica = new LoneReplica(0);

	private final ClockBounds clocks = this.replica.state.clocks();

	@Test
	void localClockIsUsedWhileWithinTolerance() {
		this.replica.wallClockNanos = TRUE_TIME + 7;
		receivePong(1, TRUE_TIME);
		receivePong(2, TRUE_TIME - 7);
		assertThat(this.clocks.wallClockNanos()).isEqualTo(TRUE_TIME + 7);
	}

	@Test
	void singleWrongClockCannotSkewTime() {
		receivePong(1, TRUE_TIME);
		receivePong(2, TRUE_TIME);
		this.replica.wallClockNanos = 10 * TRUE_TIME;
		assertThat(this.clocks.wallClockNanos()).isEqualTo(TRUE_TIME + TOLERANCE);
		this.replica.wallClockNanos = 1;
		assertThat(this.clocks.wallClockNanos()).isEqualTo(TRUE_TIME - TOLERANCE);
		this.replica.wallClockNanos = TRUE_TIME;
		receivePong(1, 1);
		assertThat(this.clocks.wallClockNanos()).isEqualTo(TRUE_TIME);
		receivePong(1, 10 * TRUE_TIME);
		assertThat(this.clocks.wallClockNanos()).isEqualTo(TRUE_TIME);
	}

	@Test
	void correctionReflectsLocalClockError() {
		this.replica.wallClockNanos = 1;
		assertThat(this.clocks.correctionNanos()).isZero();
		receivePong(1, TRUE_TIME);
		receivePong(2, TRUE_TIME);
		assertThat(this.clocks.correctionNanos()).isEqualTo(TRUE_TIME - TOLERANCE - 1);
		this.replica.wallClockNanos = TRUE_TIME + 7;
		assertThat(this.clocks.correctionNanos()).isZero();
	}

	@Test
	void wallClockIsZeroWithoutQuorum() {
		this.replica.wallClockNanos = TRUE_TIME;
		assertThat(this.clocks.wallClockNanos()).isZero();
		receivePong(2, TRUE_TIME);
		assertThat(this.clocks.wallClockNanos()).isEqualTo(TRUE_TIME);
	}

	@Test
	void bootstrapConsentBoundsFirstTimestamp() {
		this.replica.wallClockNanos = 10 * TRUE_TIME;
		this.clocks.on(new Consent(header(1), TRUE_TIME), 0);
		assertThat(this.clocks.wallClockNanos()).isEqualTo(TRUE_TIME + TOLERANCE);
	}

	@Test
	void memberWithWrongClockIsReported() {
		this.replica.wallClockNanos = TRUE_TIME;
		receivePong(1, 10 * TRUE_TIME);
		receivePong(2, TRUE_TIME + TOLERANCE);
		assertThat(this.clocks.aheadNanos(1)).isEqualTo(9 * TRUE_TIME);
		assertThat(this.clocks.aheadNanos(2)).isZero();
		receivePong(1, 1);
		assertThat(this.clocks.aheadNanos(1)).isEqualTo(1 - TRUE_TIME);
	}

	private void receivePong(int memberId, long wallClockNanos) {
		this.clocks.on(new Pong(header(memberId), 0, wallClockNanos));
	}

	private static Header header(int from) {
		return new Header(LoneReplica.GROUP, 0, 0, from, 0);
	}

}
