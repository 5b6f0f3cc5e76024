package dev.viewstamped.simulator.scenario;

import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import dev.viewstamped.simulator.story.Story;
import dev.viewstamped.simulator.workload.Ballast;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.C;

/**
 * While a replica fetches a checkpoint, commands change every page, and write more than
 * the log retains. Each attempt ends as far behind as it began.
 * <p>
 * Our rule: from its second attempt on, the replica asks the primary to slow down.
 */
@Tag("thorough")
class OutrunTransferTests {

	private static final long NANOS_PER_RESPONSE = 50_000_000;

	private long linkFreeNanos;

	private long lag = Long.MAX_VALUE;

	@Test
	void replicaCatchesUpUnderSustainedWrites() {
		Story story = Story.withManyPages(new Ballast(300, 100, 40_000), 16 << 20).isolate(C).writes(60);
		story.happens((cluster) -> cluster.packets().setFilter((packet) -> {
			if (!(packet.message() instanceof NewPages)) {
				return Verdict.PASS;
			}
			long nowNanos = cluster.events().nowNanos();
			this.linkFreeNanos = Math.max(this.linkFreeNanos, nowNanos) + NANOS_PER_RESPONSE;
			cluster.events().after(this.linkFreeNanos - nowNanos, () -> cluster.packets().release(packet::equals));
			return Verdict.HOLD;
		})).heal();
		for (int i = 0; i < 150 && this.lag > 10; i++) {
			story.writes(10)
				.happens((cluster) -> this.lag = cluster.replica(A).report().opNumber()
						- cluster.replica(C).report().opNumber());
		}
		story.now("C has caught up", (cluster) -> this.lag <= 10).converges();
	}

	@Test
	@Tag("mutation")
	void neverSlowingDownIsCaught() {
		NaiveRule.replace("|| this.pacing.isPausing()", "")
			.isCaughtBy(getClass(), "replicaCatchesUpUnderSustainedWrites", "C has caught up");
	}

}
