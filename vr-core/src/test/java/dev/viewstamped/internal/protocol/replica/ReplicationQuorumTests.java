package dev.viewstamped.internal.protocol.replica;

import java.util.List;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.replica.ChangingGroup.addresses;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how operators limit the replication quorum, and what the members then report and
 * refuse.
 */
class ReplicationQuorumTests {

	private static final List<String> SAME = List.of();

	private static final long TIMEOUT_NANOS = ChangingGroup.TIMEOUT_NANOS;

	private final ChangingGroup group = ChangingGroup.ofFive();

	@Test
	void limitIsSetThroughABackupInheritedAndRemoved() {
		assertThat(this.group.report(0).quorum()).isEqualTo(new QuorumReport(3, 3, 5, true));
		assertThat(change(3, 0, addresses(4, 3, 2, 1, 0), 2).message())
			.isEqualTo("The members of epoch 1 are h0:1,h1:1,h2:1,h3:1,h4:1 with replicationQuorumMax 2.");
		assertThat(this.group.report(4).quorum()).isEqualTo(new QuorumReport(2, 4, 5, true));
		this.group.complete(1, addresses(0, 1, 2, 3));
		assertThat(this.group.report(0).quorum()).isEqualTo(new QuorumReport(2, 3, 4, true));
		change(0, 2, SAME, Configuration.MAJORITIES);
		assertThat(this.group.report(0).quorum()).isEqualTo(new QuorumReport(3, 3, 4, true));
	}

	@Test
	void onlyTheSameRequestCanBeRepeated() {
		long opNumber = change(0, 0, SAME, 2).opNumber();
		assertThat(this.group.change(0, 0, SAME, 2).opNumber()).isEqualTo(opNumber);
		assertRefused(this.group.change(0, 0, SAME, 3), Outcome.CONFLICT, "h4:1 with replicationQuorumMax 2.");
		assertRefused(this.group.change(0, 0, addresses(0, 1, 2, 3, 4)), Outcome.CONFLICT, "is in epoch 1");
		assertRefused(this.group.change(0, 1, SAME, 2), Outcome.INVALID, "nothing to change");
	}

	@Test
	void quorumOfOneIsRefused() {
		assertRefused(this.group.change(0, 0, SAME, 1), Outcome.INVALID, "Use 2 or more, or null for majorities.");
		assertThat(this.group.report(0).configuration().epoch()).isZero();
	}

	@Test
	void limitIsRefusedWithoutItsViewChangeQuorum() {
		crash(3, 4);
		assertRefused(this.group.change(0, 0, SAME, 2), Outcome.INVALID, "are reachable, but 4 are required");
	}

	@Test
	void primaryAndOneBackupServeButDoNotTransferLeadership() {
		change(0, 0, SAME, 2);
		crash(2, 3, 4);
		assertThat(List.of(this.group.report(0), this.group.report(1)))
			.allMatch((report) -> report.available() && report.condition() == null);
		assertRefused(this.group.command(1, OperatorCommand.TRANSFER_LEADERSHIP), Outcome.INVALID,
				"Only 2 of the 5 members are reachable, but a new primary needs 4.");
		this.group.write(3);
	}

	@Test
	void backupsWithoutTheirPrimaryAreNotAvailable() {
		change(0, 0, SAME, 2);
		crash(0, 4);
		assertThat(this.group.report(1).available()).isFalse();
		assertThat(this.group.report(1).condition()).isEqualTo(new Condition.NoQuorum(1, 5));
	}

	@Test
	void stalledPrimaryResumesIfNoOtherViewCanStart() {
		change(0, 0, SAME, 2);
		crash(2, 3, 4);
		this.group.deliverOnly((from, to, message) -> !(message instanceof PrepareOk));
		long number = this.group.begin(0);
		this.group.run(3 * TIMEOUT_NANOS);
		this.group.heal();
		this.group.runUntil(() -> this.group.replied(number));
		this.group.write(1);
	}

	@Test
	void membersThatCannotRecoverReturnThroughASmallerGroup() {
		change(0, 0, SAME, 2);
		crash(2, 3, 4);
		for (int id = 2; id <= 4; id++) {
			this.group.restart(id, 0);
		}
		this.group.run(4 * TIMEOUT_NANOS);
		assertThat(this.group.report(2).condition()).isEqualTo(new Condition.CannotRecover(2, 3))
			.extracting(Condition::code)
			.isEqualTo(Code.STATE_LOST);
		this.group.write(3);
		this.group.complete(1, addresses(0, 1, 2));
		this.group.restart(2, 0);
		this.group.runUntil(() -> this.group.isNormal(2) && this.group.hasCaughtUp(2));
		assertThat(this.group.contents(2)).isEqualTo(this.group.contents(0));
	}

	private OperatorReply change(int via, long epoch, List<String> members, int max) {
		OperatorReply reply = this.group.change(via, epoch, members, max);
		assertThat(reply.outcome()).as(reply.message()).isEqualTo(Outcome.ACCEPTED);
		this.group.run(TIMEOUT_NANOS / 2);
		assertThat(this.group.report(0).membership().change().phase()).isEqualTo(Phase.COMPLETE);
		return reply;
	}

	private void crash(int... ids) {
		for (int id : ids) {
			this.group.crash(id);
		}
		this.group.run(3 * TIMEOUT_NANOS);
	}

	private static void assertRefused(OperatorReply reply, Outcome outcome, String message) {
		assertThat(reply.message()).contains(message);
		assertThat(reply.outcome()).isEqualTo(outcome);
	}

}
