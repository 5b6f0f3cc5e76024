package dev.viewstamped.internal.protocol.replica.view;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.replica.ChangingGroup;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.report.Role;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LeadershipTransferTests {

	private final ChangingGroup group = ChangingGroup.ofThree();

	@Test
	void leadershipMovesToBackupWithoutTimeout() {
		this.group.write(5);
		long begun = this.group.nowNanos();
		OperatorReply reply = this.group.command(0, OperatorCommand.TRANSFER_LEADERSHIP);
		assertThat(reply.outcome()).isEqualTo(Outcome.ACCEPTED);
		this.group
			.runUntil(() -> this.group.report(1).role() == Role.PRIMARY || this.group.report(2).role() == Role.PRIMARY);
		assertThat(this.group.nowNanos() - begun).isLessThan(ChangingGroup.TIMEOUT_NANOS / 10);
		this.group.runUntil(() -> this.group.isNormal(0) && this.group.report(0).role() == Role.BACKUP);
		this.group.write(1);
	}

	@Test
	void transferCanBeRequestedThroughBackup() {
		assertThat(this.group.command(2, OperatorCommand.TRANSFER_LEADERSHIP).outcome()).isEqualTo(Outcome.ACCEPTED);
		this.group.runUntil(() -> this.group.report(0).role() == Role.BACKUP);
	}

	@Test
	void transferPreservesPendingCommandsAndRejectsNewOnes() {
		List<Long> begun = new ArrayList<>();
		for (int i = 0; i < 20; i++) {
			begun.add(this.group.begin(0));
		}
		this.group.replica(0).transferLeadership();
		long refused = this.group.begin(0);
		assertThat(this.group.latest(Refused.class)).isNotNull();
		this.group.runUntil(() -> this.group.report(0).role() == Role.BACKUP);
		this.group.runUntil(() -> this.group.hasCaughtUp(0) && this.group.hasCaughtUp(1) && this.group.hasCaughtUp(2));
		assertThat(this.group.contents(1)).containsEntry("k0", "20").isEqualTo(this.group.contents(0));
		assertThat(this.group.report(1).appliedNumber()).isEqualTo(21);
		this.group.send(this.group.primary(), refused);
		this.group.runUntil(() -> this.group.replied(refused));
		for (long number : begun) {
			this.group.send(this.group.primary(), number);
		}
		this.group.run(ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.report(1).appliedNumber()).isEqualTo(22);
	}

	@Test
	void mostUpToDateBackupBecomesPrimary() {
		this.group.deliverOnly((from, to, message) -> to != 1 || from != 0);
		this.group.write(3);
		assertThat(this.group.command(0, OperatorCommand.TRANSFER_LEADERSHIP).outcome()).isEqualTo(Outcome.ACCEPTED);
		this.group.runUntil(() -> this.group.report(2).role() == Role.PRIMARY);
		assertThat(this.group.report(2).view()).isEqualTo(2);
	}

	@Test
	void chosenMemberMustBeABackupThatIsInContact() {
		this.group.crash(2);
		this.group.run(ChangingGroup.TIMEOUT_NANOS * 12 / 10);
		assertThat(Stream.of("0", "2", "7"))
			.map((member) -> this.group.command(0, OperatorCommand.TRANSFER_LEADERSHIP, member).message())
			.satisfiesExactly((message) -> assertThat(message).contains("already the primary"),
					(message) -> assertThat(message).contains("Member 2 cannot take over"),
					(message) -> assertThat(message).contains("no member 7"));
		assertThat(this.group.primary()).isZero();
	}

	@Test
	void primaryStaysIfTheChosenMemberDoesNotCatchUp() {
		this.group.deliverOnly((from, to, message) -> from != 2 || !(message instanceof PrepareOk));
		this.group.write(1);
		assertThat(this.group.command(0, OperatorCommand.TRANSFER_LEADERSHIP, "2").outcome())
			.isEqualTo(Outcome.CONFLICT);
		assertThat(this.group.primary()).isZero();
		assertThat(this.group.command(0, OperatorCommand.TRANSFER_LEADERSHIP).outcome()).isEqualTo(Outcome.ACCEPTED);
	}

	@Test
	void primaryResumesWhenNoBackupCatchesUp() {
		this.group.deliverOnly((from, to, message) -> !(message instanceof PrepareOk));
		this.group.begin(0);
		OperatorReply reply = this.group.command(0, OperatorCommand.TRANSFER_LEADERSHIP);
		assertThat(reply.outcome()).isEqualTo(Outcome.CONFLICT);
		assertThat(reply.message()).isEqualTo("No backup caught up with member 0 within the view-change timeout, or "
				+ "that member is no longer the primary. Retry the request if you still want to transfer the "
				+ "leadership.");
		this.group.heal();
		this.group.write(1);
		assertThat(this.group.primary()).isZero();
	}

	@Test
	void transferWithoutBackupIsInvalid() {
		ChangingGroup alone = new ChangingGroup(1, Checkpointing.never()).bootstrapped();
		OperatorReply reply = alone.command(0, OperatorCommand.TRANSFER_LEADERSHIP);
		assertThat(reply.outcome()).isEqualTo(Outcome.INVALID);
		assertThat(reply.message()).isEqualTo("No backup is in contact with the primary, member 0, so none can take "
				+ "over. Check that another full member is running and reachable, that it reports no obstacle, and that its application has been ready.");
		alone.replica(0).transferLeadership();
		alone.write(1);
	}

	@Test
	void standbyNeverBecomesPrimary() {
		this.group.warmStandbys(3);
		this.group.crash(1);
		this.group.crash(2);
		this.group.run(ChangingGroup.TIMEOUT_NANOS * 12 / 10);
		this.group.replica(0).transferLeadership();
		this.group.run(ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.report(0).view()).isZero();
	}

}
