package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import org.springframework.util.ReflectionUtils;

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
					"stoppingStandbyGetsNoVoteEvenIfAllStop", "STORY", "L13-", "S31-"),
			new Mutation("never grows back", ".or(this::grow)", "", "groupShrinksToOneAndGrowsBack", "L13-"),
			new Mutation("never removes a standby", ".or(this::dismiss)", "", "groupShrinksToOneAndGrowsBack", "L13-"),
			new Mutation("waits although all stop", "if (areAllOthersLeaving(options))", "if (false)",
					"noneWaitsIfAllStop", "S31-MAJORITY"),
			new Mutation("exits before it has told the others", "return hasPinged &&", "return", "noneWaitsIfAllStop",
					"STORY"),
			new Mutation("replaces a member too soon", "replica.missedNanos() >= this.options.replaceAfterNanos()",
					"isDown(replica)", "crashedPrimaryIsReplacedInTime", "STORY"),
			new Mutation("shrinks after a crash", "return replaceSilent()",
					"return replaceSilent().or(() -> removeSilent(this.options.replaceAfterNanos()))",
					"crashDoesNotShrinkTheGroup", "S31-SIZE"),
			new Mutation("ignores the quorum after a change", "|| !hasQuorum(next)", "",
					"stopBesideACrashLeavesAQuorum", "STORY"),
			new Mutation("acts on a stop at once", "member.stoppingNanos() > noticeNanos()", "member.isStopping()",
					"stopBesideACrashLeavesAQuorum", "STORY"),
			new Mutation("lets a stop end the group", ".or(() -> removeSilent(patienceNanos))", "",
					"stopBesideACrashLeavesAQuorum", "STORY"),
			new Mutation("outwaits the drain", "this.options.drainTimeoutNanos() / 2", "Long.MAX_VALUE",
					"stopWaitsForNoStandbyUntilItsDrainTimesOut", "S31-MAJORITY"),
			new Mutation("grows against a newer release", "member.traits().newer() && isReliable(member)", "false",
					"releaseWithFewerMembersShrinksTheGroupOnce", "S31-SIZE"),
			new Mutation("removes the newest member",
					"first(this.members.stream(), (member) -> after(member, List.of()))",
					"Optional.of(this.members.get(this.members.size() - 1))",
					"releaseWithFewerMembersShrinksTheGroupOnce", "S31-SIZE"),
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
			new Mutation("believes a delayed ping", "peer.lifecycle.isStopping() && !ping.lifecycle().isStopping()",
					"false", "delayedPingDoesNotPromoteAStoppedMember", "STORY"),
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
			new Mutation("lets an urgent command wait for the batch",
					"!standbys.isEmpty() && this.stateMachine.isUrgent(kindOf(request))", "false",
					"urgentCommandDoesNotWaitForTheBatchOfAStandby", "STORY"),
			new Mutation("gives a newer release no vote", ".or(() -> rebalance(spreads))", "",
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
					"replacementsLeaveNothingBehind", "S31-CHURN"),
			new Mutation("promotes an instance that has never been ready", "return this.traits.eligible();",
					"return !isStopping();", "brokenStandbyReplacesNeitherACrashedNorAStoppingMember", "S32-ELIGIBLE"),
			new Mutation("gives a stopping vote to any standby", "standby.isEligible() || !hasEligible", "true",
					"brokenStandbyReplacesNeitherACrashedNorAStoppingMember", "STORY"),
			new Mutation("lets the last eligible instance take its vote along", "standby.isEligible() || !hasEligible",
					"standby.isEligible()", "lastEligibleInstanceHandsOverToAStartingOne", "S31-MAJORITY"),
			new Mutation("hands over to a broken release at once",
					"!hasEligible && stopping.stoppingNanos() < patienceNanos", "false",
					"lastEligibleInstanceWaitsForItsReplacementBesideABrokenOne", "STORY"),
			new Mutation("counts a crashed member as eligible", "replica.isEligible() && !isDown(replica)",
					"replica.isEligible()", "crashedMemberDoesNotKeepTheLastInstancesFromHandingOver", "STORY"),
			new Mutation("lets a broken release continue the group",
					"!this.failureDetector.isEligible(automatic.header().from())", "false",
					"eligibleSurvivorContinuesTheGroup", "STORY"),
			new Mutation("exits with the group that it has continued",
					"if (this.lifecycle.isStopping()) { this.expectsOthers", "if (false) { this.expectsOthers",
					"stoppingSurvivorWaitsForThoseThatHaveConsented", "STORY", "L13-"),
			new Mutation("takes a failed lookup for an empty one", "|| round.lookupProblem() != null", "",
					"failedLookupDoesNotEndTheWaitForAStartingInstance", "STORY"),
			new Mutation("counts the quota of a broken release", "isEligible(standby.memberId())", "true",
					"releaseThatIsNeverReadyGetsNoVoteAndIsUndone", "STORY"),
			new Mutation("leaves a vote with a founder that is never ready",
					"int gain = BY_ELIGIBILITY.compare(next, this.members);", "int gain = 0;",
					"founderThatIsNeverReadyLosesTheLeadershipAndThenItsVote", "L13-"),
			new Mutation("leads although it has never been ready",
					"this.leadershipTransfer.start(Reason.NOT_READY) == null", "false",
					"founderThatIsNeverReadyLosesTheLeadershipAndThenItsVote", "L13-"),
			new Mutation("hands over only after a while", "? FOUNDER_TIMEOUTS * timeoutNanos : 0",
					"? FOUNDER_TIMEOUTS * timeoutNanos : timeoutNanos",
					"memberThatIsNeverReadyExecutesNoCommandAfterAFailover", "STORY"),
			new Mutation("forms the group at the lowest addresses",
					"Spread.of(Stream.concat(chosen.stream(), Stream.of(it)).toList())", "0",
					"foundersAreInDifferentNamedZones", "STORY"),
			new Mutation("ignores addresses", "commonBits(one, other) >= bits", "false",
					"foundersAreInDifferentSubnets", "STORY"),
			new Mutation("promotes without regard to zones", ".thenComparing(BY_SPREAD)", "",
					"voteStaysInTheZoneOfTheMemberThatStops", "STORY"),
			new Mutation("never moves a vote for the spread", "gain == 0 && spreadCounts", "false",
					"votesSpreadOnceTheInstancesHaveStayedTheSame", "STORY"),
			new Mutation("moves votes while instances come and go", "this.state.nowNanos() + SETTLED_NANOS",
					"this.state.nowNanos()", "votesSpreadOnceTheInstancesHaveStayedTheSame", "STORY"),
			new Mutation("waits out a refused connection", "peer(memberId).refusing ||", "",
					"twoVotersCrashSevenSecondsApart", "STORY"),
			new Mutation("waits out a member that has announced its stop",
					"peer(memberId).refusing || isStopping(memberId)", "peer(memberId).refusing",
					"memberThatFallsSilentWhileItStopsIsReplacedSoon", "STORY"),
			new Mutation("gives a durable member no time to restart",
					"!this.state.durability().isDurable() && this.failureDetector.hasProbablyExited(id)",
					"this.failureDetector.hasProbablyExited(id)", "durableMemberGetsItsTimeToRestart", "STORY"),
			new Mutation("forms a small group at once", "&& !hasWaitedForOthers", "&& false",
					"twoInstancesFormAGroupAfterFifteenSeconds", "STORY"),
			new Mutation("forms a small group although it has seen one", "&& !this.hasSeenGroup", "",
					"processThatHasSeenAGroupFormsNoSmallOne", "STORY"),
			new Mutation("prefers the quorum of a small group",
					"&& !GroupAge.isProvisional(younger ? this.id : other.id)", "",
					"smallGroupYieldsToAnOlderOneWithoutAQuorum", "S34-OLDER-STAYS"),
			new Mutation("takes a proxy for an older release", "it && !this.options.firstRollout()", "it && false",
					"proxyThatRefusesStallsARollout", "STORY", "S12-ONE-GROUP"),
			new Mutation("joins another installation", "return !installation.isEmpty() &&", "return false &&",
					"installationsStayApartWhenAnAddressIsReused", "S34-APART", "STORY"),
			new Mutation("never waits longer for a probe", "1L << this.slowRounds", "1",
					"probesThatTakeLongerThanTheirFirstTimeoutOnlyDelay", "L13-"),
			new Mutation("reports slow founders as lost", "blank.removeIf(this.protocols.bootstrap::isStillForming);",
					"", "foundersThatHaveConsentedOutwaitSilence", "S33-FALSE-LOSS"),
			new Mutation("waits for a founder that is gone", "this.patience.hasLasted(consented, nowNanos)", "false",
					"foundersStartOverWithoutOneThatIsGone", "L13-"),
			new Mutation("does not wait for a starting instance", "!decider.mayHaveStartingInstance(round)", "true",
					"instancesThatAllStopWaitForAStartingOne", "STORY", "L13-"),
			// Each place at which a node with discovery discards state
			new Mutation("starts over as a founder on silence",
					"return !it.slow() && round.lookupProblem() == null && !round.answer().contains(founder);",
					"return true;", "foundersThatHaveConsentedOutwaitSilence", "STORY", "S33-"),
			new Mutation("looks for its group before it has retired",
					"current.status() == Status.RETIRED && this.mayJoin && !this.hasServed",
					"current.status() == Status.TRANSITIONING", "replacedMemberKeepsItsStateUntilTheNewEpochWorks",
					"S31-LEAVES-EARLY"),
			new Mutation("follows discovery into an epoch that may need it", "&& own.checked() && own.hasQuorum()", "",
					"cutOffMemberKeepsItsStateUntilTheNewEpochWorks", "S31-LEAVES-EARLY"),
			new Mutation("deletes an outdated state", "StorageIdentity.setAside(directory);", "",
					"replacedMemberKeepsItsStateUntilTheNewEpochWorks", "STORY"),
			new Mutation("repairs a replica that runs", "if (this.state != State.AWAITING_REPAIR) { return; }", "",
					"repairDiscardsOnlyAReplicaThatHasStopped", "S31-LEAVES-EARLY"),
			new Mutation("forms a group over the disk of a standby", "this.discoverer.onState();", "",
					"diskOfAStandbyPreventsANewGroup", "STORY"),
			new Mutation("discards the disk of a standby that has become a member",
					"state != null && state.persistentState().isOfIncarnationIn(location, memberId)", "false",
					"standbyThatWasPromotedWhileItWasDownKeepsItsDisk", "L13-"),
			new Mutation("does not run the member of a damaged disk",
					"this.discoverer != null && resumeDamaged(former, this.discoverer)", "false",
					"damagedJournalsOfAllMembersAreRecoveredOnRequest", "STORY"),
			new Mutation("gives up a damaged disk when it finds no group", "report != null && this.damaged &&",
					"false &&", "damagedJournalsOfAllMembersAreRecoveredOnRequest", "STORY"));

	@ParameterizedTest
	@FieldSource("MUTATIONS")
	void mutationIsCaughtByItsStory(Mutation mutation) {
		Class<?> stories = Stream.of(AutopilotStoryTests.class, AutopilotVoterTests.class, AutopilotLifeTests.class)
			.filter((type) -> ReflectionUtils.findMethod(type, mutation.story()) != null)
			.findFirst()
			.orElseThrow();
		mutation.rule().isCaughtBy(stories, mutation.story(), mutation.checks());
	}

	/**
	 * Shows that the random runs can fail.
	 */
	@Test
	@EnabledIfSystemProperty(named = "seeds", matches = ".+")
	void randomRunsFindMutations() {
		for (Mutation mutation : MUTATIONS) {
			if (List
				.of("shrinks after a crash", "never grows back", "commits early at a standby",
						"promotes an instance that has never been ready", "joins another installation",
						"looks for its group before it has retired")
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
