package dev.viewstamped.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.simulator.check.CommitChecker.Committed;
import dev.viewstamped.simulator.check.ViewLog.View;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link EpochChecker} and for the epoch invariants of {@link CommitChecker}
 * and {@link LogChecker}.
 */
class EpochCheckerTests {

	private static final Configuration NEXT = members(1, 1, 2, 3);

	private final DurabilityChecker disks = new DurabilityChecker();

	private final EpochChecker checker = new EpochChecker(this.disks);

	private final FabricatedReplica first = new FabricatedReplica(1, 1).append(0, 2).reconfigure(0, NEXT);

	private final List<Committed> canon = new ArrayList<>();

	@Test
	void epochStartedAfterItsCommitPasses() {
		commit(3);
		observe(this.first, this.first.enter(NEXT).append(0, 5).normal(0, 3));
		commit(5);
		observe(this.first, this.first.normal(0, 5));
		send(this.first.process(), prepare(1, 0, 1, 5));
		send(this.first.process(), new EpochStarted(FabricatedReplica.header(1, 1, 0, 1), false));
		send(this.first.process(), start(NEXT, 3));
	}

	@Test
	void epochStartedBeforeItsCommitIsDetected() {
		commit(2);
		fails("S12-EFFECT-AT-COMMIT", () -> observe(this.first, this.first.enter(NEXT).normal(0, 2)));
		fails("S12-EFFECT-AT-COMMIT", () -> send(this.first.process(), start(NEXT, 3)));
	}

	@Test
	void conflictingEpochMembersAreDetected() {
		commit(3);
		fails("S12-ONE-CONFIGURATION", () -> observe(this.first, this.first.enter(members(1, 1, 2, 4)).normal(0, 3)));
		fails("S12-ONE-CONFIGURATION", () -> send(this.first.process(), start(members(1, 1, 2, 4), 3)));
	}

	@Test
	void conflictingEpochStartIsDetected() {
		commit(3);
		observe(this.first, this.first.normal(0, 3));
		fails("S12-EPOCH-START", () -> send(this.first.process(), start(NEXT, 2)));
	}

	@Test
	void commitInEndedEpochIsDetected() {
		commit(3);
		FabricatedReplica other = new FabricatedReplica(0, 1).append(0, 4);
		fails("S12-OLD-EPOCH-COMMITS", () -> observe(other, other.normal(0, 4)));
	}

	@Test
	void commandAfterReconfigurationIsDetected() {
		commit(3);
		this.canon.add(new Committed(FabricatedReplica.entry(0, 0, 4, "x"), new View(FabricatedReplica.GROUP, 0, 0)));
		fails("S12-EPOCH-OF-OP", () -> observe(this.first, this.first.normal(0, 3)));
	}

	@Test
	void entryBeforeStartOfItsEpochIsDetected() {
		commit(3);
		observe(this.first, this.first.normal(0, 3));
		fails("S12-EPOCH-OF-OP", () -> send(this.first.process(), prepare(1, 0, 1, 3)));
		fails("S12-EPOCH-OF-OP", () -> send(this.first.process(), prepare(2, 0, 1, 9)));
	}

	@Test
	void entryAfterEndOfEpochIsDetected() {
		LogChecker logs = new LogChecker(new CommitChecker(this.disks, this.checker), this.disks);
		this.first.append(0, 4);
		fails("S12-LAST-OF-EPOCH",
				() -> logs.sent(this.first.process(),
						new Prepare(FabricatedReplica.header(1, 0, 1), 0, false, CrashVector.of(),
								new Viewstamp(0, 0, 2), 0, List.of(this.first.entry(3), this.first.entry(4)))));
	}

	@Test
	void reusedMemberIdIsDetected() {
		commit(3);
		Configuration again = members(2, 0, 1, 2);
		this.first.enter(NEXT).reconfigure(0, again);
		commit(4);
		fails("S12-ID-REUSED", () -> observe(this.first, this.first.normal(0, 4)));
	}

	@Test
	void nonMemberThatIsNormalOrVotesIsDetected() {
		commit(3);
		FabricatedReplica out = new FabricatedReplica(0, 1).append(0, 2).reconfigure(0, NEXT).enter(NEXT);
		fails("S12-NOT-A-MEMBER", () -> observe(out, out.normal(0, 3)));
		fails("S12-NOT-A-MEMBER", () -> send(out.process(), doViewChange(0)));
	}

	@Test
	void senderWithoutEpochStartIsDetected() {
		commit(3);
		observe(this.first, this.first.normal(0, 3));
		FabricatedReplica empty = new FabricatedReplica(2, 1).append(0, 2).enter(NEXT);
		fails("S12-HAS-EPOCH-START", () -> send(empty.process(), doViewChange(2)));
		fails("S12-HAS-EPOCH-START",
				() -> send(empty.process(), new EpochStarted(FabricatedReplica.header(1, 2, 0, 1), false)));
	}

	@Test
	void unlistedIncarnationAsFirstPrimaryIsDetected() {
		commit(3);
		FabricatedReplica again = new FabricatedReplica(1, 2).append(0, 2).reconfigure(0, NEXT).enter(NEXT);
		fails("S12-LISTED-LIFE", () -> observe(again, again.normal(0, 3)));
	}

	@Test
	void completionWithoutCheckEpochIsDetected() {
		commit(3);
		this.first.enter(NEXT).withPhase(Phase.COMPLETE);
		fails("S12-COMPLETE", () -> observe(this.first, this.first.normal(0, 3)));
	}

	@Test
	void retirementBeforeNewMembersHaveStateIsDetected() {
		commit(3);
		FabricatedReplica out = new FabricatedReplica(0, 1).append(0, 2).reconfigure(0, NEXT).enter(NEXT);
		fails("S12-RETIRED-EARLY", () -> observe(out, out.retired(3)));
	}

	@Test
	void commitIsHeldByAQuorumOfItsEpoch() {
		CommitChecker commits = new CommitChecker(this.disks, this.checker);
		for (int id = 1; id <= 2; id++) {
			FabricatedReplica member = new FabricatedReplica(id, 1).append(0, 2).reconfigure(0, NEXT);
			commits.started(member.process());
			ReplicaReport report = member.normal(0, 0);
			commits.observe(member.process(), report);
			member.process().setLast(report);
		}
		FabricatedReplica one = new FabricatedReplica(3, 1).append(0, 2).reconfigure(0, NEXT);
		commits.started(one.process());
		commits.observe(one.process(), one.viewChange(0, 3));
		one.enter(NEXT).append(0, 4);
		one.process().setLast(one.normal(0, 3));
		commits.observe(one.process(), one.normal(0, 3));
		fails("S2-HELD-BY-QUORUM", () -> commits.observe(one.process(), one.normal(0, 4)));
	}

	private static Configuration members(long epoch, int... ids) {
		return new Configuration(epoch, IntStream.of(ids).mapToObj((id) -> new Member(id, "m" + id + ":1")).toList());
	}

	private void commit(long opNumber) {
		while (this.canon.size() < opNumber) {
			this.canon.add(new Committed(this.first.entry(this.canon.size() + 1),
					new View(FabricatedReplica.GROUP, this.first.epoch(), 0)));
		}
		FabricatedReplica initialMember = new FabricatedReplica(0, 1);
		this.checker.observe(initialMember.process(), initialMember.normal(0, 0), List.of());
	}

	private void observe(FabricatedReplica replica, ReplicaReport report) {
		this.checker.observe(replica.process(), report, this.canon);
	}

	private void send(Incarnation sender, PeerMessage message) {
		this.checker.sent(sender, message);
		this.checker.checkSent();
	}

	private static Prepare prepare(long epoch, long view, int from, long op) {
		return new Prepare(FabricatedReplica.header(epoch, from, view, 1), 0, false, CrashVector.of(),
				new Viewstamp(epoch, view, op - 1), 0, List.of(FabricatedReplica.entry(epoch, view, op, "x")));
	}

	private static DoViewChange doViewChange(int from) {
		return new DoViewChange(FabricatedReplica.header(1, from, 1, 1), CrashVector.of(new long[4]), 0, History.EMPTY,
				0);
	}

	private static StartEpoch start(Configuration members, long op) {
		Membership membership = new Membership(members, List.of(1L, 1L, 1L), FabricatedReplica.MEMBERS,
				new Viewstamp(0, 0, op), List.of(), 4, 0, Versions.FIRST, GroupAncestry.NONE);
		return new StartEpoch(FabricatedReplica.header(members.epoch(), 1, 0, 1), membership,
				new History(List.of(new History.Run(0, 0, op))));
	}

	private static void fails(String property, Runnable action) {
		assertThatExceptionOfType(InvariantViolation.class).isThrownBy(action::run).withMessageContaining(property);
	}

}
