package dev.viewstamped.simulator.scenario;

import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.simulator.Story;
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
	void burstBeyondTheWindowOfThePrimaryIsAnswered() {
		Story story = Story.formedWithOwnBounds(3)
			.write()
			.answered()
			.handOver(A)
			.eventuallyPrimary(B)
			.write()
			.answered();
		for (int i = 0; i < 16; i++) {
			story.write();
		}
		story.answered().converges();
	}

	@Test
	void burstThatAnEarlierPrimaryDroppedIsAnswered() {
		Story story = Story.formedWithOwnBounds(3).write().answered().drop(A, -1, Prepare.class);
		for (int i = 0; i < 16; i++) {
			story.write();
		}
		story.later(0.1).crash(A).pass().eventuallyPrimary(B).answered().converges();
	}

}
