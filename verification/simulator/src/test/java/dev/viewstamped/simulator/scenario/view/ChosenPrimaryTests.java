package dev.viewstamped.simulator.scenario.view;

import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;

/**
 * An operator names the member that is to become the primary.
 * <p>
 * Our rule: the primary enters the next view of that member, and skips the views between.
 */
class ChosenPrimaryTests {

	@Test
	void chosenMemberTakesOverWithTheWritesInFlight() {
		Story.group(5)
			.bootstrap()
			.write()
			.succeeds()
			.write()
			.requestTransfer(B, D)
			.eventuallyPrimary(D)
			.succeeds()
			.requestTransfer(D, C)
			.eventuallyPrimary(C)
			.write()
			.succeeds()
			.converges();
	}

}
