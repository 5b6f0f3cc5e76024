package dev.viewstamped.simulator.autopilot;

import java.util.List;

import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Simpler rules for a group that manages its own members, which the stories must reject.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
class AutopilotMutationTests {

	static final List<Mutation> MUTATIONS = List.of(
			new Mutation("consents to other founders", "token + \" \" + addresses", "token.toString()",
					"foundersWithDifferentListsFormNoGroup", "STORY"),
			new Mutation("prefers the oldest standby", "-standby.replica().memberId()", "standby.replica().memberId()",
					"rolloutMovesEachVoteOnce", "STORY"),
			new Mutation("does not wait for the latest standby", "latestIsUnready &&", "false &&",
					"rolloutMovesEachVoteOnce", "STORY"),
			new Mutation("promotes a stopping standby", "!standby.isStopping() && !isDown(standby)", "!isDown(standby)",
					"groupShrinksToOneAndGrowsBack", "STORY", "L13-", "S31-"),
			new Mutation("never grows back", ".or(this::grow)", "", "groupShrinksToOneAndGrowsBack", "L13-"),
			new Mutation("never removes a standby", ".or(this::dismiss)", "", "groupShrinksToOneAndGrowsBack", "L13-"),
			new Mutation("waits although all stop", "if (areAllOthersLeaving(options))", "if (false)",
					"noneWaitsIfAllStop", "STORY"),
			new Mutation("exits before it has told the others", "hasPinged &&", "", "noneWaitsIfAllStop", "STORY"),
			new Mutation("replaces a member too soon", "member.missedNanos() >= afterNanos", "isDown(member)",
					"crashedPrimaryIsReplacedInTime", "STORY"),
			new Mutation("shrinks after a crash", "candidates(1).isEmpty() ? Optional.empty() :", "",
					"crashDoesNotShrinkTheGroup", "S31-SIZE"),
			new Mutation("ignores the quorum after a change", "|| !hasQuorum(next)", "",
					"stopBesideACrashLeavesAQuorum", "STORY"),
			new Mutation("acts on a stop at once", "member.stoppingNanos() > noticeNanos()", "member.isStopping()",
					"stopBesideACrashLeavesAQuorum", "STORY"),
			new Mutation("lets a stop end the group", ".or(() -> removeSilent(patienceNanos, List.of()))", "",
					"stopBesideACrashLeavesAQuorum", "STORY"),
			new Mutation("outwaits the drain", "this.options.drainTimeoutNanos() / 2", "Long.MAX_VALUE",
					"stopWaitsForNoStandbyUntilItsDrainTimesOut", "STORY"),
			new Mutation("grows against a newer release", "member.newer() && isReliable(member)", "false",
					"releaseWithFewerMembersShrinksTheGroupOnce", "S31-SIZE"),
			new Mutation("removes the newest member", "unreliable.orElse(this.members.get(0))",
					"this.members.get(this.members.size() - 1)", "releaseWithFewerMembersShrinksTheGroupOnce",
					"S31-SIZE"),
			new Mutation("reuses a standby's ID", "this.state.hasAutopilot() ? existing.memberId() : -1", "-1",
					"processWithoutStateRecoversAsTheMember", "STORY"),
			new Mutation("exits as soon as it has no vote", "|| isNeededBy(this.state.participants().membership())", "",
					"stoppingMemberWaitsUntilTheNewEpochWorks", "S31-LEAVES-EARLY"),
			new Mutation("retires instead of becoming a standby", "decision.reason().demotes()", "false",
					"stoppedMemberServesThroughLaterEpochs", "STORY"),
			new Mutation("exits before the primary knows", "announced ? Drain.RETIRED", "true ? Drain.RETIRED",
					"standbyThatStopsUnheardDoesNotExit", "STORY"),
			new Mutation("promotes a standby that is not stable",
					"&& standby.stableNanos() >= this.timing.viewChangeTimeoutNanos()", "",
					"standbyThatIsNotStableOrBehindIsNotPromoted", "STORY"),
			new Mutation("promotes a standby that is behind", "replica.health() == MemberHealth.HEALTHY &&", "",
					"standbyThatIsNotStableOrBehindIsNotPromoted", "STORY"),
			new Mutation("promotes a standby that has not applied its log", "|| warmingUp", "",
					"standbyThatStillAppliesItsLogIsNotPromoted", "STORY"),
			new Mutation("does not tell a former member of its dismissal",
					"sender == Sender.REPLACED && this.state.hasAutopilot()", "false",
					"formerMemberThatMissesItsDismissalJoinsAgain", "L13-"),
			new Mutation("takes silence for a stop of all", "stopping >= this.state.quorums().majority() &&", "",
					"stoppingMemberThatIsCutOffWaits", "STORY"),
			new Mutation("believes a delayed ping", "peer.stopping && !ping.stopping()", "false",
					"delayedPingDoesNotPromoteAStoppedMember", "STORY"),
			new Mutation("stays retired", "this.state.status() == Status.RETIRED && this.state.hasAutopilot()", "false",
					"replacedMemberJoinsAgain", "STORY", "L13-"),
			new Mutation("discards its state as a lonely standby", "isAbsent() || this.state.hasAutopilot()",
					"isAbsent()", "replicasWhosePeersAreAllGoneJoinAgain", "STORY"),
			new Mutation("counts silence while it has no quorum",
					"Math.min(silentNanos, this.state.nowNanos() - this.noQuorumNanos)", "silentNanos",
					"silenceWithoutAQuorumDoesNotCount", "STORY"),
			new Mutation("lets a standby confirm the view", "isQuorum = this.state.isMember(from) &&", "isQuorum =",
					"standbyOfADeposedPrimaryServesNothing", "S13-LINEARIZABLE-READ"),
			new Mutation("commits early at a standby", "long commitNumber = this.announcements.acknowledgedNumber();",
					"long commitNumber = this.announcements.preparedNumber();", "standbyOfADeposedPrimaryServesNothing",
					"S2-HELD-BY-QUORUM", "S1-"),
			new Mutation("sends every entry to every standby at once", "if (idleNanos() <= 0) { sendToAll();",
					"if (idleNanos() <= 0 || !this.batch.isEmpty()) { sendToAll();", "standbysGetBatchesUnlessTheyWait",
					"STORY"),
			new Mutation("lets a caller wait for the batch", "this.standbys.await(memberId, opNumber);", "",
					"standbysGetBatchesUnlessTheyWait", "STORY"),
			new Mutation("gives a newer release no vote", ".or(this::rebalance)", "",
					"newerReleaseGetsAVoteAndTheLevelWaitsForStandbys", "L13-"),
			new Mutation("delays the newer primary in each epoch", "isNewEpoch ||", "",
					"newerReleaseGetsAVoteAndTheLevelWaitsForStandbys", "STORY"),
			new Mutation("ignores a standby's quota", "this.state.hasAutopilot() ? membership().standbys() : List.of()",
					"List.of()", "quotaOfAStandbyCounts", "STORY"),
			new Mutation("tells the network only of changes that it is the first to see",
					"others(); if (this.othersChanged)", "if (this.othersOf != membership())",
					"memberThatLearnsOfAStandbyFromACheckpointAnswersIt", "STORY"),
			new Mutation("remembers every replica", "this.state.forgetDeparted();", "",
					"replacementsLeaveNothingBehind", "S31-CHURN"),
			new Mutation("remembers every epoch", "run.epoch() > epoch - MAX_EPOCHS", "true",
					"replacementsLeaveNothingBehind", "S31-CHURN"));

	@ParameterizedTest
	@FieldSource("MUTATIONS")
	void mutationIsCaughtByItsStory(Mutation mutation) {
		mutation.rule().isCaughtBy(AutopilotStoryTests.class, mutation.story(), mutation.checks());
	}

	/**
	 * Shows that the random runs can fail.
	 */
	@Test
	@EnabledIfSystemProperty(named = "seeds", matches = ".+")
	void randomRunsFindMutations() {
		for (Mutation mutation : MUTATIONS) {
			if (List.of("shrinks after a crash", "never grows back", "commits early at a standby")
				.contains(mutation.description())) {
				System.out.printf("A replica that %s: %s%n", mutation,
						mutation.rule().isFoundBySeeds(AutopilotRun.class, 1, 500, mutation.checks()));
			}
		}
	}

	/**
	 * A mutation, the test method that has its schedule, and the checks of which one must
	 * fail.
	 */
	record Mutation(String description, String ours, String naive, String story, String... checks) {

		NaiveRule rule() {
			return NaiveRule.replace(this.ours, this.naive);
		}

		@Override
		public String toString() {
			return this.description;
		}

	}

}
