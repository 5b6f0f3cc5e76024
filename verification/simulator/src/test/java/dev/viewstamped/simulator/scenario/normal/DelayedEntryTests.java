package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Synced;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.history.Invocation;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.workload.RecordingStateMachine.UNAWAITED;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the entries that nobody waits for, such as the release of a lock. A durable
 * primary sends and syncs them with the next entry.
 */
class DelayedEntryTests {

	/** A millisecond, in view-change timeouts. */
	private static final double MILLI = 0.001;

	private static final long SYNC_NANOS = 40_000_000;

	private static final int LOCKS = 20;

	@Test
	void lockTakesOneSync() {
		for (int member : new int[] { A, B }) {
			Cost delayed = locksInARow(member, UNAWAITED, false);
			Cost prompt = locksInARow(member, "awaited", false);
			System.out.printf("Locks at member %d: %s, and without the delay %s%n", member, delayed, prompt);
			assertThat(delayed.syncs()).as("syncs").isLessThanOrEqualTo(3 * (LOCKS + 1));
			assertThat(delayed.nanos()).isLessThan(prompt.nanos() * 6 / 10);
		}
	}

	@Test
	@Tag("mutation")
	void syncingEachReleaseIsCaught() {
		NaiveRule.replace("this.unflushed = due;", "").isCaughtBy(getClass(), "lockTakesOneSync", "syncs");
	}

	/** A release that the next claim has overtaken waits for the claim after that. */
	@Test
	void lateReleaseNeedsNoSyncOfItsOwn() {
		assertThat(locksInARow(B, UNAWAITED, true).syncs()).as("syncs").isLessThanOrEqualTo(3 * (LOCKS + 1));
	}

	@Test
	@Tag("mutation")
	void delayThatEndsDuringTheEarlierSyncIsCaught() {
		NaiveRule.replace("(uncommitted > 0) ? 0 : stalledNanos()", "stalledNanos()")
			.isCaughtBy(getClass(), "lateReleaseNeedsNoSyncOfItsOwn", "syncs");
	}

	private static Cost locksInARow(int member, String releaseKind, boolean late) {
		Story story = durable()
			.happens((cluster) -> cluster.replicas().forEach((it) -> it.machine().slowDownSyncs(SYNC_NANOS)));
		Cost before = costSoFar(story);
		for (int i = 0; i < LOCKS; i++) {
			if (!late) {
				story.submitAt(member, 0, releaseKind);
			}
			Invocation claim = story.later(MILLI).submitAt(member, 0, "claim");
			if (late) {
				story.later(MILLI).submitAt(member, 0, releaseKind);
			}
			for (int step = 0; step < 1000 && claim.outcome() == Outcome.PENDING; step++) {
				story.later(MILLI / 4);
			}
			assertThat(claim.outcome()).isEqualTo(Outcome.OK);
		}
		Cost after = costSoFar(story);
		story.converges();
		return new Cost(after.syncs() - before.syncs(), after.nanos() - before.nanos());
	}

	private static Cost costSoFar(Story story) {
		Cost[] cost = new Cost[1];
		story.happens((cluster) -> cost[0] = new Cost(syncs(cluster), cluster.events().nowNanos()));
		return cost[0];
	}

	private static int syncs(Cluster cluster) {
		return cluster.replicas().stream().mapToInt((replica) -> replica.machine().syncs()).sum();
	}

	@Test
	void entryWithoutASuccessorIsCommittedSoon() {
		Story story = durable();
		for (int member : new int[] { A, B, A, B, C }) {
			Invocation release = story.later(0.33).submitAt(member, 0, UNAWAITED);
			story.later(25 * MILLI).now("the release is answered", (cluster) -> release.outcome() == Outcome.OK);
		}
	}

	@Test
	void loopDoesNotSleepThroughTheDeadline() {
		withDelayedEntry().now("the loop wakes in time",
				(cluster) -> cluster.replica(A).replica().idleNanos(false) <= 5_000_000);
	}

	@Test
	@Tag("mutation")
	void sleepingThroughTheDeadlineIsCaught() {
		NaiveRule
			.replace("isDelaying() ? remainingDelayNanos() : Long.MAX_VALUE",
					"isDelaying() ? Long.MAX_VALUE : Long.MAX_VALUE")
			.isCaughtBy(getClass(), "loopDoesNotSleepThroughTheDeadline", "the loop wakes in time");
	}

	@Test
	void readDoesNotWaitForADelayedEntry() {
		for (int member : new int[] { A, B }) {
			withDelayedEntry().readAt(member, Consistency.LINEARIZABLE)
				.later(2 * MILLI)
				.hasSucceeded()
				.now("the entry is still delayed", (cluster) -> !isSent(cluster));
		}
	}

	@Test
	void commandAtAnotherMemberEndsTheDelay() {
		withDelayedEntry().writeAt(C).later(2 * MILLI).hasSucceeded();
	}

	@Test
	void leadershipTransferEndsTheDelay() {
		withDelayedEntry().transferLeadership(A)
			.later(MILLI)
			.now("the entry is sent", DelayedEntryTests::isSent)
			.converges();
	}

	@Test
	void shutdownEndsTheDelay() {
		withDelayedEntry().happens(
				(cluster) -> cluster.replica(A).input(() -> cluster.replica(A).replica().announce(Lifecycle.STOPPING)))
			.later(MILLI)
			.now("the entry is sent", DelayedEntryTests::isSent);
	}

	@Test
	@Tag("mutation")
	void delayWithoutAFurtherEntryIsCaught() {
		NaiveRule.replace("this.state.isPrimary() && this.protocols.requests.acceptsEntries()", "true")
			.isCaughtBy(getClass(), "leadershipTransferEndsTheDelay", "the entry is sent");
		NaiveRule.replace("&& !this.protocols.failureDetector.isStopping(this.state.self())", "")
			.isCaughtBy(getClass(), "shutdownEndsTheDelay", "the entry is sent");
	}

	@Test
	void retryReplacesADelayedEntryThatACrashHasLost() {
		Story story = durable();
		Invocation release = story.submitAt(B, 0, UNAWAITED);
		story.later(MILLI)
			.crash(A)
			.eventually("the release is answered", (cluster) -> release.outcome() == Outcome.OK)
			.restart(A)
			.converges();
	}

	@Test
	void backupOfADelayedEntryDoesNotCountAsWaiting() {
		int[] synced = new int[1];
		Story story = durable().happens((cluster) -> {
			cluster.replica(B).machine().slowDownSyncs(SYNC_NANOS);
			cluster.replica(C).machine().slowDownSyncs(SYNC_NANOS);
			cluster.packets().setFilter((packet) -> {
				synced[0] += (packet.message() instanceof Synced) ? 1 : 0;
				return Verdict.PASS;
			});
		});
		story.submitAt(B, 0, UNAWAITED);
		story.later(0.1).now("no Synced was sent", (cluster) -> synced[0] == 0);
	}

	@Test
	@Tag("mutation")
	void markingTheBackupAsWaitingIsCaught() {
		NaiveRule.replace("if (!delayed ||", "if (true ||")
			.isCaughtBy(getClass(), "backupOfADelayedEntryDoesNotCountAsWaiting", "no Synced was sent");
	}

	@Test
	void memoryModeDelaysNothing() {
		Story story = Story.withWindow(4);
		Invocation release = story.submitAt(B, 0, UNAWAITED);
		story.later(MILLI).now("the release is answered", (cluster) -> release.outcome() == Outcome.OK);
	}

	private static Story withDelayedEntry() {
		Story story = durable();
		story.submitAt(B, 0, UNAWAITED);
		return story.later(MILLI).now("the entry is delayed", (cluster) -> !isSent(cluster));
	}

	private static boolean isSent(Cluster cluster) {
		return cluster.replica(B).report().opNumber() >= cluster.replica(A).report().opNumber();
	}

	/** Start a steady group with the default timing, a fast network and fast disks. */
	private static Story durable() {
		DiskOptions disks = new DiskOptions(20_000, DiskOptions.quiet().options(), 0, 0, 0, 0, 0, true);
		return Story.bootstrapped(SimulatorOptions.quietWithWindow(3, 16).with(disks))
			.slow(0.001)
			.writeAt(A)
			.succeeds()
			.writeAt(B)
			.succeeds()
			.writeAt(C)
			.succeeds()
			.later(3);
	}

	private record Cost(int syncs, long nanos) {
	}

}
