package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.Objects;

import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.replica.ChangingGroup;
import dev.viewstamped.internal.protocol.replica.report.Ending;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EpochAnnouncements}.
 */
class EpochAnnouncementsTests {

	/** Restart a member of the initial configuration without its state. */
	private static void restart(ChangingGroup group, int id) {
		group.crash(id);
		group.restart(id);
		group.runUntil(() -> group.replica(id).ending() != null);
		group.restartIn(((Ending.Relocated) Objects.requireNonNull(group.replica(id).ending())).location(), id);
		group.runUntil(() -> group.report(id).status() == Status.NORMAL);
	}

	@Test
	void recoveredMembersAnnounceEpochToMembersInEarlierEpoch() {
		ChangingGroup group = ChangingGroup.ofThree();
		group.write(5);
		group.warmStandbys(3, 4);
		assertThat(group.change(0, 0, ChangingGroup.addresses(0, 1, 2, 3, 4)).outcome()).isEqualTo(Outcome.ACCEPTED);
		group.runUntil(() -> group.report(0).membership().change().phase() == Phase.COMPLETE);
		for (int id : new int[] { 3, 4 }) {
			group.crash(id);
			group.restart(id, 0);
			group.runUntil(() -> group.report(id).status() == Status.NORMAL);
		}
		restart(group, 2);
		restart(group, 1);
		restart(group, 0);
		group.write(5);
		group.runUntil(() -> group.hasCaughtUp(0));
		assertThat(group.epoch(0)).isEqualTo(1);
		assertThat(group.contents(0)).isEqualTo(group.contents(3));
	}

}
