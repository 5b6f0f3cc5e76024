package dev.viewstamped.internal.protocol.replica.core;

import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.LoneReplica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.ClockReport.MemberClock;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Tests for {@link ClusterClock} and {@link ClockBounds} at member 0, with the default
 * timing and round trips that take no time.
 */
class ClusterClockTests {

	private static final long MILLI = 1_000_000;

	private static final long TIMEOUT = 1000 * MILLI;

	private static final long HOUR = 3600 * TIMEOUT;

	private final Machine machine = new Machine();

	private ReplicaState state = state(0, 3);

	@Test
	void rightClockIsUsedAsItIs() {
		receivePongs(MILLI, -MILLI / 2);
		assertThat(timeError()).isZero();
		assertThat(report().correctionNanos()).isZero();
		assertThat(report().errorNanos()).isEqualTo(2 * MILLI);
	}

	@Test
	void rightClockIsNotClampedDuringASlowInput() {
		receivePongs(0, 0);
		this.machine.inputAgeNanos = 50 * MILLI;
		assertThat(timeError()).isZero();
	}

	@Test
	void ownClockIsClampedToTheAgreedInterval() {
		receivePongs(0, 0);
		this.machine.skewNanos = HOUR;
		assertThat(timeError()).isEqualTo(MILLI);
		this.machine.skewNanos = -HOUR;
		receivePongs(0, 0);
		assertThat(timeError()).isEqualTo(-MILLI);
		assertThat(report().correctionNanos()).isEqualTo(HOUR - MILLI);
		assertThat(report().members()).filteredOn(MemberClock::isWrong).containsExactly(clock(0));
	}

	@Test
	void wrongClockOfAPeerIsReportedAndIgnored() {
		receivePongs(HOUR, 2 * MILLI);
		assertThat(timeError()).isEqualTo(MILLI);
		assertThat(clock(1).aheadNanos()).isEqualTo(HOUR - MILLI);
		assertThat(clock(2).aheadNanos()).isZero();
		assertThat(clock(2).offsetNanos()).isEqualTo(MILLI);
		receivePongs(-HOUR, 0);
		assertThat(clock(1).aheadNanos()).isEqualTo(-HOUR);
	}

	@Test
	void errorIncludesHowFarTheLastTimestampIsAhead() {
		receivePongs(0, 0);
		append(this.machine.trueNanos() + 501 * MILLI);
		assertThat(report().errorNanos()).isEqualTo(502 * MILLI);
	}

	@Test
	void errorGrowsWithTheDriftOfTheOwnClockUntilTheNextReading() {
		assertThat(errorGrowthNanos(1, 200 * MILLI)).isZero();
		assertThat(errorGrowthNanos(0.8, 200 * MILLI)).isCloseTo(40 * MILLI, within(1000L));
		assertThat(errorGrowthNanos(1.1, 100 * MILLI)).isCloseTo(10 * MILLI, within(1000L));
	}

	/**
	 * Return by how much the error grows without a reading, after both peers' clocks were
	 * measured at the given multiple of this member's rate.
	 */
	private long errorGrowthNanos(double rate, long ageNanos) {
		this.state = state(0, 3);
		for (int period = 0; period < 3; period++) {
			this.machine.nanos += TIMEOUT;
			for (int peer = 1; peer <= 2; peer++) {
				this.state.clocks()
					.on(new Pong(header(peer), this.machine.nanos, this.machine.trueNanos(),
							(long) (rate * period * TIMEOUT), 0));
			}
		}
		long freshNanos = report().errorNanos();
		this.machine.nanos += ageNanos;
		return report().errorNanos() - freshNanos;
	}

	@Test
	void widerBoundsApplyOnceTheAgreementHasExpired() {
		receivePongs(0, 0);
		this.machine.skewNanos = HOUR;
		this.machine.nanos += 300 * MILLI;
		assertThat(timeError()).isEqualTo(MILLI);
		this.machine.nanos += HOUR;
		assertThat(report().isAgreed()).isFalse();
		assertThat(clock(1).offsetNanos()).isNull();
		assertThat(timeError()).isEqualTo(TIMEOUT);
		this.machine.skewNanos = -HOUR;
		assertThat(timeError()).isEqualTo(-TIMEOUT);
		this.machine.skewNanos = 7;
		assertThat(timeError()).isEqualTo(7);
	}

	@Test
	void timeIsBoundedWhileAllClocksDisagree() {
		this.machine.skewNanos = HOUR;
		receivePongs(0, -HOUR);
		assertThat(report().isAgreed()).isFalse();
		assertThat(timeError()).isEqualTo(TIMEOUT);
	}

	@Test
	void timeIsUnknownWithoutTheClocksOfAMajority() {
		assertThat(this.state.clocks().wallClockNanos()).isZero();
		assertThat(report().correctionNanos()).isZero();
		receivePongs(0);
		assertThat(timeError()).isZero();
	}

	@Test
	void bootstrapConsentBoundsFirstTimestamp() {
		this.machine.skewNanos = HOUR;
		this.state.clocks().on(new Consent(header(1), this.machine.trueNanos()), this.machine.nanos);
		assertThat(timeError()).isEqualTo(TIMEOUT);
		this.state.clocks().on(new Consent(header(2), this.machine.trueNanos()), this.machine.nanos);
		assertThat(timeError()).isEqualTo(MILLI);
	}

	@Test
	void stepLastsOnlyWhileAMajorityIsSeenToAgree() {
		receivePongs(0, 0);
		receivePongs(2 * HOUR, 2 * HOUR);
		for (int second = 0; second < 600; second++) {
			this.machine.nanos += TIMEOUT;
			this.state.clocks().tick();
		}
		assertThat(timeError()).as("after readings that are outdated").isLessThan(HOUR);
		this.machine.skewNanos = 2 * HOUR;
		this.machine.nanos += HOUR;
		receivePongs(2 * HOUR, 2 * HOUR);
		assertThat(timeError()).as("after a pause").isLessThan(HOUR);
		agreeFor(298, 2 * HOUR);
		assertThat(report().stepNanos()).isCloseTo(2 * HOUR, within(TIMEOUT));
		agreeFor(2, 2 * HOUR);
		assertThat(timeError()).isEqualTo(2 * HOUR);
	}

	@Test
	void anotherStepStartsTheDelayAgain() {
		receivePongs(0, 0);
		agreeFor(200, 2 * HOUR);
		agreeFor(200, 100 * HOUR);
		assertThat(timeError()).isLessThan(HOUR);
	}

	@Test
	void stepThatThePrimaryHasFollowedIsNotHeldBack() {
		receivePongs(0, 0);
		agreeFor(1, 2 * HOUR);
		append(this.machine.wallClockNanos());
		agreeFor(1, 2 * HOUR);
		assertThat(report().stepNanos()).isZero();
		assertThat(timeError()).isEqualTo(2 * HOUR);
	}

	@Test
	void wrongTimeThatNoEntryHasIsForgottenAtOnce() {
		append(this.machine.trueNanos());
		agreeFor(1, 0);
		agreeFor(310, 2 * HOUR);
		agreeFor(1, 0);
		assertThat(timeError()).isZero();
	}

	@Test
	void stepBackIsFollowedAtHalfSpeedOnceItHasLasted() {
		append(this.machine.trueNanos());
		this.state.clocks().tick();
		agreeFor(1, 0);
		agreeFor(100, -2 * HOUR);
		assertThat(timeError()).isCloseTo(0, within(2 * MILLI));
		agreeFor(299, -2 * HOUR);
		assertThat(timeError()).isEqualTo(-200 * TIMEOUT);
		assertThat(report().aheadNanos()).isEqualTo(2 * HOUR - 200 * TIMEOUT);
	}

	@Test
	void timeOfADiscardedEntryIsForgotten() {
		append(this.machine.trueNanos() + HOUR / 2);
		receivePongs(0, 0);
		this.state.log().replaceAfter(0, List.of());
		assertThat(timeError()).isZero();
	}

	private void agreeFor(int seconds, long skewNanos) {
		this.machine.skewNanos = skewNanos;
		for (int second = 0; second < seconds; second++) {
			this.machine.nanos += TIMEOUT;
			receivePongs(skewNanos, skewNanos);
		}
	}

	private void append(long timestampNanos) {
		this.state.log()
			.append(new Entry(0, 0, 1, timestampNanos, Operation.COMMAND, LoneReplica.GROUP, 0, 0, 0, new byte[0]));
	}

	@Test
	void onlyMemberFollowsItsOwnClock() {
		this.state = state(0, 1);
		receivePongs(HOUR);
		this.machine.skewNanos = -HOUR;
		assertThat(timeError()).isEqualTo(-HOUR);
		assertThat(report().errorNanos()).isZero();
	}

	@Test
	void twoMembersMeetInTheMiddle() {
		this.state = state(0, 2);
		receivePongs(32 * MILLI);
		assertThat(timeError()).isEqualTo(16 * MILLI);
	}

	@Test
	void clockOfAStandbyDoesNotCount() {
		this.state = state(0, 2);
		receivePongs(HOUR, 0);
		assertThat(report().isAgreed()).isFalse();
		assertThat(report().of(2)).isNull();
	}

	private ReplicaState state(int memberId, int size) {
		ReplicaOptions usual = Entries.options(memberId);
		List<Member> members = IntStream.range(0, size).mapToObj((id) -> new Member(id, "member" + id)).toList();
		ReplicaOptions options = new ReplicaOptions(memberId, usual.start().processId(), new Configuration(0, members),
				true, new ReplicaTiming(TIMEOUT / 10, TIMEOUT, false), usual.limits(), Checkpointing.never());
		return new ReplicaState(options, new LoneReplica(memberId), this.machine, new Random(1), Storage.NONE);
	}

	/**
	 * Receive responses from members 1, 2 and so on, whose clocks have the given skews.
	 */
	private void receivePongs(long... skewsNanos) {
		for (int i = 0; i < skewsNanos.length; i++) {
			this.state.clocks()
				.on(new Pong(header(i + 1), this.machine.nanos, this.machine.trueNanos() + skewsNanos[i],
						this.machine.nanos, 0));
		}
	}

	private long timeError() {
		return this.state.clocks().wallClockNanos() - this.machine.trueNanos();
	}

	private ClockReport report() {
		return this.state.clocks().report();
	}

	private MemberClock clock(int memberId) {
		return Objects.requireNonNull(report().of(memberId));
	}

	private static Header header(int from) {
		return new Header(LoneReplica.GROUP, 0, 0, from, 0);
	}

	private static final class Machine implements Time {

		private long nanos = -HOUR;

		private long skewNanos;

		private long inputAgeNanos;

		long trueNanos() {
			return 1000 * HOUR + this.nanos;
		}

		@Override
		public long monotonicNanos() {
			return this.nanos;
		}

		@Override
		public long inputNanos() {
			return this.nanos - this.inputAgeNanos;
		}

		@Override
		public long wallClockNanos() {
			return trueNanos() + this.skewNanos;
		}

	}

}
