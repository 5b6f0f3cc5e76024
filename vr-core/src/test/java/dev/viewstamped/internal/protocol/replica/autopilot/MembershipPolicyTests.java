package dev.viewstamped.internal.protocol.replica.autopilot;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MembershipDecision;
import dev.viewstamped.internal.protocol.model.MembershipDecision.Reason;
import dev.viewstamped.internal.protocol.model.Placement;
import dev.viewstamped.internal.protocol.replica.autopilot.MembershipPolicy.Observed;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.report.MemberHealth;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a group whose size has been lowered. The simulator covers the other
 * decisions.
 */
class MembershipPolicyTests {

	@Test
	void earliestMemberGivesUpASurplusVote() {
		assertThat(decide(0, 0, 0, 0, 0)).contains(new MembershipDecision(Reason.TOO_MANY, member(0), List.of()));
		assertThat(decide(0, 0, 0)).isEmpty();
	}

	@Test
	void silentMemberGivesUpASurplusVoteFirst() {
		assertThat(decide(0, 50, 0, 0)).contains(new MembershipDecision(Reason.TOO_MANY, member(1), List.of()));
	}

	@Test
	void nothingChangesWithoutAQuorum() {
		assertThat(decide(0, 50, 50, 0)).isEmpty();
	}

	private static Optional<MembershipDecision> decide(long... silences) {
		List<Observed> members = IntStream.range(0, silences.length)
			.mapToObj((id) -> new Observed(member(id), silences[id], silences[id], false, -1, false, 100,
					MemberHealth.HEALTHY,
					new MembershipPolicy.Traits(true, true, new Placement("", member(id).address()))))
			.toList();
		return new MembershipPolicy(new AutopilotOptions(3, 100, 200, "", null, null), new ReplicaTiming(1, 10, false),
				false, 3, members, List.of())
			.decide(false);
	}

	private static Member member(int id) {
		return new Member(id, "host" + id + ":1");
	}

}
