package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Test;

/**
 * Tests for a primary whose {@code vr.client.window} is smaller than a client's, as
 * during a rolling change of that setting. The primary accepts requests beyond its window
 * once the client has completed the earlier ones.
 */
class SmallerWindowTests {

	private static final int A = 0;

	private static final int B = 1;

	@Test
	void burstBeyondWindowOfPrimarySucceeds() {
		Story story = Story.group(3)
			.withMixedSessionLimits()
			.bootstrap()
			.write()
			.succeeds()
			.transferLeadership(A)
			.eventuallyPrimary(B)
			.write()
			.succeeds();
		for (int i = 0; i < 16; i++) {
			story.write();
		}
		story.succeeds().converges();
	}

	@Test
	void burstDroppedByEarlierPrimarySucceeds() {
		Story story = Story.group(3).withMixedSessionLimits().bootstrap().write().succeeds().drop(A, -1, Prepare.class);
		for (int i = 0; i < 16; i++) {
			story.write();
		}
		story.later(0.1).crash(A).pass().eventuallyPrimary(B).succeeds().converges();
	}

}
