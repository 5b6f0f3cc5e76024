package dev.viewstamped.simulator.scenario.transfer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit;
import dev.viewstamped.simulator.history.Invocation;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.Story;
import dev.viewstamped.simulator.workload.Ballast;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * While a replica fetches a checkpoint, or waits for its source to hash one, commands
 * change every page, and write more than the log retains. Each attempt ends as far behind
 * as it began.
 * <p>
 * Our rule: once an attempt has failed, the replica asks the primary to slow down. If
 * that does not help, it stops asking for a while.
 */
@Tag("thorough")
class OutrunTransferTests {

	private static final int STANDBY = 3;

	private static final long SLOW_HASHING_NANOS = 8_000_000_000L;

	/** Leaves room in the log for the commands during slow hashing. */
	private static final double TIMEOUTS_BETWEEN_WRITES = 0.06;

	/** The second attempt can get a checkpoint that was started during the first. */
	private static final int MAX_ATTEMPTS = 3;

	private Story story = storyWithTimeout(1000);

	private final Set<CheckpointId> fetched = new HashSet<>();

	private long nanosPerResponse = 50_000_000;

	private boolean losesOffers;

	private long linkFreeNanos;

	private long startNanos;

	private long lag = Long.MAX_VALUE;

	@Test
	void replicaCatchesUpUnderSustainedWrites() {
		this.story.isolate(C).writes(15).happens(this::slowDownTransfers).heal();
		writeUntilCaughtUp(0, Outcome.OK);
	}

	@Test
	void replicaCatchesUpIfHashingIsSlow() {
		this.story.isolate(C).writes(15).happens(this::slowDownHashing).happens(this::slowDownTransfers).heal();
		writeUntilCaughtUp(TIMEOUTS_BETWEEN_WRITES, Outcome.OK);
	}

	@Test
	void replicaRecoversIfHashingIsSlow() {
		this.story.crash(C).writes(15).happens(this::slowDownHashing).happens(this::slowDownTransfers).restart(C);
		writeUntilCaughtUp(TIMEOUTS_BETWEEN_WRITES, Outcome.OK);
	}

	@Test
	void replicaRecoversIfHashingIsSlowAndFailoverIsFast() {
		this.story = storyWithTimeout(200);
		this.story.crash(C).writes(15).happens(this::slowDownHashing).happens(this::slowDownTransfers).restart(C);
		// The simulated request timeout shrinks to 1 s too, which is less than some
		// pauses
		writeUntilCaughtUp(5 * TIMEOUTS_BETWEEN_WRITES, Outcome.OK, Outcome.DID_NOT_HAPPEN);
	}

	@Test
	void replicaCatchesUpWithEntriesOfAMegabyte() {
		this.story = Story.withManyPages(new Ballast(300, 300, 240_000), 32 << 20, 1000);
		this.nanosPerResponse /= 4;
		replicaCatchesUpUnderSustainedWrites();
	}

	/** The standby gets checkpoints, but never the entries that follow them. */
	@ParameterizedTest
	@ValueSource(longs = { 500, 10_000 })
	void standbyThatCannotCatchUpLeavesWritesMostlyUnpaced(long millisPerCheckpoint) {
		this.story = Story.withManyPages(new Ballast(30, 30, 4000), 1 << 20, 1000).writes(30).join(STANDBY);
		this.story.happens((cluster) -> {
			cluster.replica(STANDBY).slowDownBackground(millisPerCheckpoint * 1_000_000 / 6);
			cluster.packets()
				.setFilter((packet) -> (packet.to() == STANDBY
						&& (packet.message() instanceof Prepare || packet.message() instanceof NewState)) ? Verdict.DROP
								: Verdict.PASS);
		});
		List<Boolean> paced = new ArrayList<>();
		Set<Boolean> outrun = new HashSet<>();
		for (int second = 0; second < 30 * 60; second++) {
			IntStream.range(0, 5).forEach((i) -> this.story.write().later(0.2));
			this.story.inspect(A, (report) -> paced.add(report.statistics().queue().limit() != null))
				.inspect(STANDBY, (report) -> outrun.add(report.condition() instanceof Condition.Standby it
						&& it.progress() != null && it.progress().outrun()));
		}
		assertThat(Collections.frequency(paced, true)).as("paced seconds").isLessThan(paced.size() / 4);
		assertThat(paced.subList(200, paced.size())).as("later attempts").contains(true);
		assertThat(outrun).contains(true);
	}

	@Test
	@Tag("mutation")
	void pacingForeverIsCaught() {
		NaiveRule.replace("|| isResting())", ")").isCaughtBy(getClass(), "slowStandbyCannotCatchUp", "paced seconds");
	}

	void slowStandbyCannotCatchUp() {
		standbyThatCannotCatchUpLeavesWritesMostlyUnpaced(10_000);
	}

	/** Such commands carry the changes of a transaction to the other groups. */
	@Test
	void essentialCommandsArePacedToo() {
		getStuckAfterFirstAttempt();
		this.story.later(10);
		List<Invocation> calls = IntStream.range(0, 16)
			.mapToObj((i) -> this.story.submitAt(A, 0, "essential"))
			.toList();
		this.story.later(0.5);
		assertThat(calls).anyMatch((call) -> call.outcome() == Outcome.PENDING);
	}

	@Test
	void pacingNamesTheReplica() {
		getStuckAfterFirstAttempt();
		this.story.later(10)
			.inspect(A,
					(report) -> assertThat(report.statistics().queue().limit())
						.extracting(WriteLimit::cause, WriteLimit::memberId)
						.containsExactly(WriteLimit.Cause.CATCH_UP, C));
	}

	/** The pauses must not count as the cost of the handler. Calls have a second. */
	@Test
	void lonePacedCallIsNotRefusedWhileItHasTime() {
		this.story = storyWithTimeout(200);
		this.story.crash(C).writes(15).happens(this::slowDownHashing).happens(this::slowDownTransfers).restart(C);
		for (int i = 0; i < 400 && this.fetched.size() < 2; i++) {
			Invocation call = this.story.later(0.3)
				.happens((cluster) -> this.startNanos = cluster.events().nowNanos())
				.submitAt(A, 0);
			this.story.eventually("the call ends", (cluster) -> call.outcome() != Outcome.PENDING)
				.now("a refused call has waited", (cluster) -> call.outcome() == Outcome.OK
						|| cluster.events().nowNanos() - this.startNanos > 700_000_000);
		}
	}

	@Test
	void successfulFirstAttemptSlowsNothingDown() {
		this.story.isolate(C)
			.writes(15)
			.happens(this::slowDownTransfers)
			.heal()
			.eventually("C has the checkpoint", OutrunTransferTests::hasCheckpoint);
		assertPaced(false);
	}

	@Test
	void stuckTransferSlowsCommandsDownOnlyForAWhile() {
		getStuckAfterFirstAttempt();
		this.story.later(10);
		assertPaced(true);
		this.story.later(30);
		assertPaced(false);
	}

	@Test
	void rareCommandOvertakesPacedOnes() {
		getStuckAfterFirstAttempt();
		this.story.later(10);
		for (int i = 0; i < 16; i++) {
			this.story.submitAt(A, 0, "import");
		}
		Invocation renewal = this.story.later(0.5).submitAt(B, 0, "renew");
		this.story.later(0.05).now("the renewal has succeeded", (cluster) -> renewal.outcome() == Outcome.OK);
	}

	@Test
	@Tag("mutation")
	void neverSlowingDownIsCaught() {
		NaiveRule.replace("log, unapplied, this.catchUp)", "log, unapplied, null)")
			.isCaughtBy(getClass(), "replicaCatchesUpUnderSustainedWrites", "C has caught up");
	}

	@Test
	@Tag("mutation")
	void keepingThePaceUntilAnOfferIsCaught() {
		NaiveRule.replace("askToSlowDown(fromOpNumber);", "")
			.isCaughtBy(getClass(), "stuckTransferSlowsCommandsDownOnlyForAWhile", "commands are paced: true");
	}

	@Test
	@Tag("mutation")
	void slowingDownForRetainedEntriesIsCaught() {
		NaiveRule.replace("request.neededOpNumber() >= this.state.log().firstOpNumber()", "false")
			.isCaughtBy(getClass(), "successfulFirstAttemptSlowsNothingDown", "commands are paced: false");
	}

	@Test
	@Tag("mutation")
	void holdingAllKindsForTheDebtOfOneIsCaught() {
		NaiveRule
			.replace("this.debtBytes.getOrDefault(commandName, 0.0)",
					"this.debtBytes.values().stream().reduce(0.0, Double::sum)")
			.isCaughtBy(getClass(), "rareCommandOvertakesPacedOnes", "the renewal has succeeded");
	}

	private static Story storyWithTimeout(long millis) {
		return Story.withManyPages(new Ballast(300, 300, 40_000), 16 << 20, millis);
	}

	private void writeUntilCaughtUp(double timeoutsBetweenWrites, Outcome... outcomes) {
		for (int i = 0; i < 1500 && this.lag > 10 && this.fetched.size() <= MAX_ATTEMPTS; i++) {
			this.story.write()
				.completesWith(outcomes)
				.later(timeoutsBetweenWrites)
				.happens((cluster) -> this.lag = cluster.replica(A).report().opNumber()
						- cluster.replica(C).report().opNumber());
		}
		this.story.now("C has caught up", (cluster) -> this.lag <= 10).converges();
	}

	private void getStuckAfterFirstAttempt() {
		this.story.isolate(C).writes(15).happens(this::slowDownTransfers).heal().later(1).writes(110);
		this.losesOffers = true;
		this.story.eventually("C has the checkpoint", OutrunTransferTests::hasCheckpoint);
	}

	private static boolean hasCheckpoint(Cluster cluster) {
		return cluster.replica(C).report().opNumber() > 0;
	}

	private void assertPaced(boolean expected) {
		this.story.happens((cluster) -> this.startNanos = cluster.events().nowNanos())
			.writes(20)
			.now("commands are paced: " + expected,
					(cluster) -> (cluster.events().nowNanos() - this.startNanos > 1_000_000_000) == expected);
	}

	private void slowDownHashing(Cluster cluster) {
		cluster.replica(A).slowDownBackground(SLOW_HASHING_NANOS);
		cluster.replica(B).slowDownBackground(SLOW_HASHING_NANOS);
	}

	private void slowDownTransfers(Cluster cluster) {
		cluster.packets().setFilter((packet) -> {
			if (this.losesOffers && packet.message() instanceof NewCheckpoint) {
				return Verdict.DROP;
			}
			if (!(packet.message() instanceof NewPages pages)) {
				return Verdict.PASS;
			}
			this.fetched.add(pages.checkpoint());
			long nowNanos = cluster.events().nowNanos();
			this.linkFreeNanos = Math.max(this.linkFreeNanos, nowNanos) + this.nanosPerResponse;
			cluster.events().after(this.linkFreeNanos - nowNanos, () -> cluster.packets().release(packet::equals));
			return Verdict.HOLD;
		});
	}

}
