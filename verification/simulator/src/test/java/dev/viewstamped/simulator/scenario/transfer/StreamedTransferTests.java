package dev.viewstamped.simulator.scenario.transfer;

import java.util.Random;
import java.util.function.LongUnaryOperator;

import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A replica fetches a checkpoint with several requests in flight.
 */
class StreamedTransferTests {

	private static final long MILLI = 1_000_000;

	private static final int COMMANDS = 60;

	private final Story story = Story.withManyPages().isolate(C).writes(COMMANDS);

	private int responses;

	private long linkFreeNanos;

	private long longestWaitNanos;

	@Test
	void transferTakesFarFewerRoundTripsThanResponses() {
		deliverPagesAfter((nowNanos) -> 20 * MILLI);
		this.story.heal()
			.eventually("the transfer starts", (cluster) -> this.responses > 0)
			.later(1)
			.now("C has the state after 50 round trips", StreamedTransferTests::hasState)
			.converges();
		assertThat(this.responses).isGreaterThan(200);
	}

	@Test
	@Tag("mutation")
	void oneRequestAtATimeIsCaught() {
		NaiveRule.replace("this.inFlight.size() < this.window.requests()", "this.inFlight.isEmpty()")
			.isCaughtBy(getClass(), "transferTakesFarFewerRoundTripsThanResponses", "50 round trips");
	}

	@Test
	void responsesDoNotQueueUpOnASlowLink() {
		deliverPagesAfter((nowNanos) -> {
			this.linkFreeNanos = Math.max(this.linkFreeNanos, nowNanos) + 10 * MILLI;
			this.longestWaitNanos = Math.max(this.longestWaitNanos, this.linkFreeNanos - nowNanos);
			return this.linkFreeNanos - nowNanos;
		});
		this.story.heal().eventually("C has the state", StreamedTransferTests::hasState).converges();
		assertThat(this.longestWaitNanos).as("longest queue").isLessThan(100 * MILLI);
	}

	@Test
	@Tag("mutation")
	void windowThatIgnoresQueueingIsCaught() {
		NaiveRule.replace("roundTripNanos - this.fastestNanos > this.maxQueueingNanos", "false")
			.isCaughtBy(getClass(), "responsesDoNotQueueUpOnASlowLink", "longest queue");
	}

	@Test
	void transferSurvivesLossReorderingDuplicatesAndTheLossOfItsSource() {
		Random random = new Random(1);
		deliverPagesAfter((nowNanos) -> random.nextLong(20 * MILLI));
		this.story
			.happens((cluster) -> cluster.packets()
				.setOptions(new PacketOptions(MILLI, MILLI, 0, 0, 0.02, 0.2, 0, 1000)))
			.heal()
			.eventually("the window is open", (cluster) -> this.responses > 100)
			.isolate(B)
			.eventually("C has the state", StreamedTransferTests::hasState)
			.heal()
			.converges();
	}

	@Test
	void checkpointIsReadySoonAfterHeavyWriting() {
		this.story.later(3)
			.now("B has hashed its state",
					(cluster) -> cluster.replica(B).report().statistics().checkpoints().opNumber() > COMMANDS);
	}

	@Test
	@Tag("mutation")
	void hashingOnlyOnDemandIsCaught() {
		NaiveRule.replace("|| this.policy.pollLull()", "")
			.isCaughtBy(getClass(), "checkpointIsReadySoonAfterHeavyWriting", "B has hashed");
	}

	private static boolean hasState(Cluster cluster) {
		return cluster.replica(C).report().appliedNumber() > COMMANDS;
	}

	private void deliverPagesAfter(LongUnaryOperator delayNanos) {
		this.story.happens((cluster) -> cluster.packets().setFilter((packet) -> {
			if (!(packet.message() instanceof NewPages)) {
				return Verdict.PASS;
			}
			this.responses++;
			cluster.events()
				.after(delayNanos.applyAsLong(cluster.events().nowNanos()),
						() -> cluster.packets().release(packet::equals));
			return Verdict.HOLD;
		}));
	}

}
