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

	private static final long RIGHT = 1_000_000;

	private static final long TOLERANCE = 100;

	private final LoneReplica replica = new LoneReplica(0);

	private final ClockBounds clocks = this.replica.state.clocks();

	@Test
	void ownClockCountsWhileItIsNearTheOthers() {
		this.replica.wallClockNanos = RIGHT + 7;
		answer(1, RIGHT);
		answer(2, RIGHT - 7);
		assertThat(this.clocks.wallClockNanos()).isEqualTo(RIGHT + 7);
	}

	@Test
	void oneWrongClockTakesTheTimeNowhere() {
		answer(1, RIGHT);
		answer(2, RIGHT);
		this.replica.wallClockNanos = 10 * RIGHT;
		assertThat(this.clocks.wallClockNanos()).isEqualTo(RIGHT + TOLERANCE);
		this.replica.wallClockNanos = 1;
		assertThat(this.clocks.wallClockNanos()).isEqualTo(RIGHT - TOLERANCE);
		this.replica.wallClockNanos = RIGHT;
		answer(1, 1);
		assertThat(this.clocks.wallClockNanos()).isEqualTo(RIGHT);
		answer(1, 10 * RIGHT);
		assertThat(this.clocks.wallClockNanos()).isEqualTo(RIGHT);
	}

	@Test
	void timersAreToldHowWrongTheOwnClockIs() {
		this.replica.wallClockNanos = 1;
		assertThat(this.clocks.correctionNanos()).isZero();
		answer(1, RIGHT);
		answer(2, RIGHT);
		assertThat(this.clocks.correctionNanos()).isEqualTo(RIGHT - TOLERANCE - 1);
		this.replica.wallClockNanos = RIGHT + 7;
		assertThat(this.clocks.correctionNanos()).isZero();
	}

	@Test
	void withoutAQuorumNoClockCounts() {
		this.replica.wallClockNanos = RIGHT;
		assertThat(this.clocks.wallClockNanos()).isZero();
		answer(2, RIGHT);
		assertThat(this.clocks.wallClockNanos()).isEqualTo(RIGHT);
	}

	@Test
	void consentBoundsTheFirstCommand() {
		this.replica.wallClockNanos = 10 * RIGHT;
		this.clocks.on(new Consent(header(1), RIGHT), 0);
		assertThat(this.clocks.wallClockNanos()).isEqualTo(RIGHT + TOLERANCE);
	}

	@Test
	void memberWithAWrongClockIsNamed() {
		this.replica.wallClockNanos = RIGHT;
		answer(1, 10 * RIGHT);
		answer(2, RIGHT + TOLERANCE);
		assertThat(this.clocks.aheadNanos(1)).isEqualTo(9 * RIGHT);
		assertThat(this.clocks.aheadNanos(2)).isZero();
		answer(1, 1);
		assertThat(this.clocks.aheadNanos(1)).isEqualTo(1 - RIGHT);
	}

	private void answer(int memberId, long wallClockNanos) {
		this.clocks.on(new Pong(header(memberId), 0, wallClockNanos));
	}

	private static Header header(int from) {
		return new Header(LoneReplica.GROUP, 0, 0, from, 0);
	}

}
