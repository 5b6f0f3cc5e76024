package dev.viewstamped.simulator.story;

import dev.viewstamped.internal.protocol.message.Recovery;
import org.junit.jupiter.api.Test;

/**
 * Scenarios in which members restart several times. Members 0 to 4 are named A to E.
 */
class CrashVectorStoryTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	/**
	 * The third incarnation of C learns of the second from E, announces itself only to E,
	 * and crashes. The fourth incarnation cannot receive from E, so it picks a lower
	 * number than the third. It then needs E to recover.
	 */
	@Test
	void recoveringIncarnationMistakenForEarlierOnePicksHigherNumber() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.crash(C)
			.drop(C, A, Recovery.class)
			.drop(C, B, Recovery.class)
			.drop(C, D, Recovery.class)
			.restart(C)
			.later(0.1)
			.crash(C)
			.drop(D, C)
			.restart(C)
			.later(0.1)
			.crash(C)
			.pass()
			.drop(C, -1, Recovery.class)
			.drop(E, C)
			.restart(C)
			.later(0.1)
			.crash(D)
			.pass()
			.eventually("member 2 recovers", (cluster) -> cluster.replica(C).isNormal())
			.write()
			.succeeds()
			.converges();
	}

}
