package dev.viewstamped.simulator.scenario.epoch;

import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * D34: state is requested between epochs, but §5.2 allows only a normal replica in the
 * same view to respond. All members are replaced, and one of the new members lacks the
 * last entries. Every replica that has them is either transitioning or already in the
 * next epoch.
 * <p>
 * Our rule: state requests are served in any status and epoch, because they change
 * nothing.
 */
class CrossEpochTransferTests {

	/**
	 * Standby 5 misses the last entries of epoch 0, and is partitioned from 3 and 4 in
	 * the next epoch. It fetches the entries from the old members.
	 */
	@Test
	void newMemberFetchesFromTheOldOnes() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.join(3, 4, 5)
			.drop(-1, 5, Prepare.class, NewState.class)
			.write()
			.succeeds()
			.reconfigure(3, 4, 5)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyInEpoch(1, 3, 4)
			.pass()
			.separate(5, 3, 4)
			.eventuallyInEpoch(1, 5)
			.pass()
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void respondingOnlyInSameEpochIsCaught() {
		NaiveRule.replace("NOT_LATER = EnumSet.complementOf(EnumSet.copyOf(LATER));", "NOT_LATER = MEMBERS;")
			.isCaughtBy(getClass(), "newMemberFetchesFromTheOldOnes", "LIVENESS");
	}

}
