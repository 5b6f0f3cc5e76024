package dev.viewstamped.internal.protocol.replica.view;

import java.util.Objects;

import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.QueryRefused;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.replica.ChangingGroup;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.report.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests leadership transfer during a rolling upgrade from release 1.9 to 1.10.
 */
class OutdatedPrimaryTests {

	private static final long TIMEOUT_NANOS = ChangingGroup.TIMEOUT_NANOS;

	private final ChangingGroup group = group("1.9");

	private static ChangingGroup group(String release) {
		return new ChangingGroup(3, Checkpointing.never()).with(0, release)
			.with(1, release)
			.with(2, release)
			.bootstrapped();
	}

	@Test
	void leadershipMovesOnceToFirstUpgradedMember() {
		this.group.write(3);
		replace(2, "1.10");
		this.group.runUntil(() -> this.group.report(2).role() == Role.PRIMARY);
		this.group.write(1);
		replace(1, "1.10");
		replace(0, "1.10");
		this.group.run(10 * TIMEOUT_NANOS);
		assertThat(this.group.report(2).role()).isEqualTo(Role.PRIMARY);
		assertThat(this.group.report(2).view()).isEqualTo(2);
		assertThat(this.group.contents(0)).hasSize(4);
	}

	@ParameterizedTest
	@CsvSource({ "1.9, 1.9", "1.9, 1.8", "1.9, ''", "'', 1.9", "3f2a, 9c0d", "1.9, 1.9-SNAPSHOT", "1.9, 1.9-",
			"1.9+2026-12-22T09:30:00Z, 1.9", "1.9+2026-12-22T09:30:00Z, 1.9-SNAPSHOT+2026-12-23T09:30:00Z" })
	void leadershipStaysWhenNoReleaseIsNewer(String current, String other) {
		ChangingGroup mixed = group(current);
		mixed.with(2, other).restart(2);
		mixed.run(20 * TIMEOUT_NANOS);
		assertThat(mixed.report(0).role()).isEqualTo(Role.PRIMARY);
		assertThat(mixed.report(0).view()).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "1.9-SNAPSHOT+2026-12-22T09:30:00Z, 1.9-SNAPSHOT+2026-12-22T10:00:00Z",
			"1.9-SNAPSHOT+2026-12-22T09:30:00Z, 1.9+2026-12-22T09:30:00Z", "20261222-1, 20261222-12", "1.9-RC1, 1.9",
			"1.9.20261231093000, 1.9.20270101093000", "1.4.0+9, 1.4.0+10", "1.4.0, 1.4.0-3-g1a2b3c4" })
	void leadershipMovesToNewerRelease(String current, String other) {
		ChangingGroup mixed = group(current);
		mixed.with(1, other).restart(1);
		mixed.runUntil(() -> mixed.report(1).role() == Role.PRIMARY);
	}

	/**
	 * For example, the member runs a library version that does not report its release.
	 */
	@Test
	void leadershipMovesWhenReleaseOfAnotherMemberIsUnknown() {
		replace(1, "");
		replace(2, "1.10");
		this.group.runUntil(() -> this.group.report(2).role() == Role.PRIMARY);
	}

	@Test
	void stoppingPrimaryChoosesTheNewestRelease() {
		replace(2, "1.8");
		this.group.write(1);
		this.group.replica(0).announce(Lifecycle.STOPPING);
		this.group.replica(0).transferLeadership();
		this.group.runUntil(() -> this.group.report(1).role() == Role.PRIMARY);
		this.group.run(10 * TIMEOUT_NANOS);
		assertThat(this.group.report(1).role()).isEqualTo(Role.PRIMARY);
	}

	@Test
	void rollbackNeedsOnlyOneLeadershipTransfer() {
		replace(1, "1.8");
		replace(2, "1.8");
		OperatorReply reply = this.group.command(0, OperatorCommand.TRANSFER_LEADERSHIP);
		assertThat(reply.outcome()).isNotEqualTo(Outcome.ACCEPTED);
		assertThat(reply.message()).isEqualTo("The other members run an older release than member 0 and would "
				+ "transfer the leadership back to it. To roll that member back, stop it. "
				+ "Another member will then become the primary and remain so.");
		this.group.replica(0).announce(Lifecycle.STOPPING);
		this.group.replica(0).transferLeadership();
		this.group.run(10 * TIMEOUT_NANOS);
		assertThat(this.group.report(0).role()).isEqualTo(Role.BACKUP);
		replace(0, "1.8");
		assertThat(this.group.report(0).view()).isEqualTo(1);
	}

	/** The new release crashes each time it becomes the primary. */
	@Test
	void transfersToCrashingReleaseBackOff() {
		this.group.with(2, "1.10");
		long previousNanos = 0;
		for (int i = 0; i < 4; i++) {
			this.group.restart(2);
			long startNanos = this.group.nowNanos();
			this.group.runUntil(() -> this.group.report(2).role() == Role.PRIMARY);
			long elapsedNanos = this.group.nowNanos() - startNanos;
			assertThat(elapsedNanos).isGreaterThan(previousNanos * 3 / 2);
			previousNanos = elapsedNanos;
			this.group.crash(2);
			this.group.runUntil(() -> this.group.hasPrimaryIn(0));
			makeMemberZeroPrimary();
		}
	}

	/** Move leadership back to member 0, so that the same member makes every attempt. */
	private void makeMemberZeroPrimary() {
		if (this.group.primary() != 0) {
			this.group.replica(1).transferLeadership();
			this.group.runUntil(() -> this.group.report(0).role() == Role.PRIMARY);
		}
	}

	@Test
	void newCommandIsRejectedUntilPrimaryRunsNewRelease() {
		assertThat(reasonFor(this.group.submitNewCommand(0))).isEqualTo(Reason.UNKNOWN_COMMAND);
		this.group.with(2, "1.10").restart(2);
		this.group.runUntil(() -> reasonFor(this.group.submitNewCommand(0)) == Reason.NO_PRIMARY);
		this.group.query(0, "new");
		this.group.runUntil(() -> this.group.latest(QueryRefused.class) != null);
		assertThat(this.group.latest(QueryReply.class)).isNull();
		while (this.group.report(2).role() != Role.PRIMARY) {
			assertThat(reasonFor(this.group.submitNewCommand(0))).isEqualTo(Reason.NO_PRIMARY);
			this.group.runTick();
		}
		long known = this.group.submitNewCommand(2);
		this.group.runUntil(() -> this.group.replied(known));
	}

	private Reason reasonFor(long number) {
		Refused refused = Objects.requireNonNull(this.group.latest(Refused.class));
		assertThat(refused.requestNumber()).isEqualTo(number);
		return refused.reason();
	}

	private void replace(int id, String release) {
		this.group.with(id, release).restart(id);
		this.group.runUntil(() -> this.group.isNormal(id) && this.group.hasCaughtUp(id));
	}

}
