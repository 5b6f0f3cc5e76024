package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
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
			new Mutation("promotes a stopping standby",
					"!standby.leaving() && !standby.isStopping() && !isDown(standby)", "!isDown(standby)",
					"stoppingStandbyGetsNoVoteEvenIfAllStop", "STORY", "L13-", "S31-"),
			new Mutation("believes an outdated report", "report.hasQuorum() || current", "true",
					"outdatedReportDoesNotUndoAnAnnouncedStop", "L13-", "L14-"),
			new Mutation("ignores the pings of an unknown standby", "id >= firstUnknown &&", "false &&",
					"memberDoesNotContinueWithoutAStandbyThatItOnlyHears", "S30-", "STORY"),
			new Mutation("ignores a discovered standby", "this.ahead.isEmpty()", "true",
					"memberDoesNotContinueWithoutAStandbyThatItOnlyDiscovers", "S30-", "STORY"),
			new Mutation("takes a silent standby for one without a vote", "|| this.promotable.contains(memberId)", "",
					"operatorMustConfirmTheLossOfAStandbyThatMayHaveBeenPromoted", "S30-", "STORY"),
			new Mutation("ignores a standby whose admission is only logged", "standbys.addAll(after.standbys());", "",
					"operatorMustConfirmAStandbyWhoseAdmissionIsOnlyLogged", "STORY"),
			new Mutation("waits for a state that no replica offers", "if (isStranded())", "if (false)",
					"stoppingInstanceThatCannotRecoverExits", "STORY"),
			new Mutation("forgets a vote that it has missed", "|| membership.replaced().contains(this.state.self())",
					"", "standbyThatHasMissedItsTermAsAMemberKeepsItsStateUntilTheEpochWorks", "S31-LEAVES-EARLY",
					"STORY"),
			new Mutation("tells a new replica of its stop only with the next ping",
					"this.state.send(ping.header().from(), ping());", "",
					"replacementContinuesWithTheStateThatItHasJustFetched", "STORY"),
			new Mutation("never grows back", ".or(this::grow)", "", "groupShrinksToOneAndGrowsBack", "L13-"),
			new Mutation("never removes a standby", ".or(this::dismiss)", "", "groupShrinksToOneAndGrowsBack", "L13-"),
			new Mutation("waits although all stop", "if (areAllOthersLeaving(options))", "if (false)",
					"noneWaitsIfAllStop", "S31-MAJORITY"),
			new Mutation("exits before it has told the others", "return hasAnnouncedLast() &&", "return",
					"noneWaitsIfAllStop", "STORY"),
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
			new Mutation("shrinks before all instances agree", "this.members.size() > this.maxVoters",
					"this.members.size() > this.options.voters()", "releaseWithFewerMembersShrinksTheGroupOnce",
					"STORY", "S31-SIZE"),
			new Mutation("removes the newest member",
					"first(this.members.stream(), (member) -> after(member, List.of()))",
					"Optional.of(this.members.get(this.members.size() - 1))",
					"releaseWithFewerMembersShrinksTheGroupOnce", "STORY"),
			new Mutation("reuses a standby's ID", "this.state.hasAutopilot() ? existing.memberId() : -1", "-1",
					"processWithoutStateRecoversAsTheMember", "STORY"),
			new Mutation("exits as soon as it has no vote",
					"this.state.participants().appliedMembership().isLeaving(this.state.self())", "true",
					"stoppingMemberWaitsUntilTheNewEpochWorks", "S31-LEAVES-EARLY"),
			new Mutation("retires instead of becoming a standby", "decision.reason().demotes()", "false",
					"stoppedMemberServesThroughLaterEpochs", "STORY"),
			new Mutation("exits before the primary knows",
					"this.state.participants().appliedMembership().isLeaving(this.state.self())", "true",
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
			new Mutation("lets a caller wait for the batch", "this.standbys.recordWaiting(memberId, opNumber);", "",
					"standbysGetBatchesUnlessTheyWait", "STORY"),
			new Mutation("lets an urgent command wait for the batch",
					"!standbys.isEmpty() && this.applier.calls().isUrgent(this.backpressure.commandName(request))",
					"false", "urgentCommandDoesNotWaitForTheBatchOfAStandby", "STORY"),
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
			new Mutation("exits with the group that it has continued", "this.lifecycle = Lifecycle.STOPPING;", "",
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
			new Mutation("waits out a refused connection", "peer(memberId).disconnected ||", "",
					"twoVotersCrashSevenSecondsApart", "STORY"),
			new Mutation("waits out a member that has announced its stop",
					"peer(memberId).disconnected || isStopping(memberId)", "peer(memberId).disconnected",
					"memberThatFallsSilentWhileItStopsIsReplacedSoon", "STORY"),
			new Mutation("gives a durable member no time to restart",
					"!this.state.durability().isDurable() && this.failureDetector.hasProbablyExited(id)",
					"this.failureDetector.hasProbablyExited(id)", "durableMemberGetsItsTimeToRestart", "STORY"),
			new Mutation("forms a small group at once", "&& !hasWaitedForOthers", "&& false",
					"twoInstancesFormAGroupAfterFifteenSeconds", "STORY"),
			new Mutation("forms a small group although it has seen one",
					"awaitSilentReplicas(Reason.SILENT_REPLICAS, vacant())", "null",
					"processThatHasSeenAGroupFormsNoSmallOne", "STORY"),
			new Mutation("prefers the quorum of a small group",
					"&& !GroupAge.isProvisional(younger ? this.id : other.id)", "",
					"smallGroupYieldsToAnOlderOneWithoutAQuorum", "S34-OLDER-STAYS"),
			new Mutation("takes a proxy for an older release", "it && !this.settings.isFirstRollout()", "it && false",
					"proxyThatRefusesStallsARollout", "STORY", "S12-ONE-GROUP"),
			new Mutation("joins another installation", "return !installation.isEmpty() &&", "return false &&",
					"installationsStayApartWhenAnAddressIsReused", "S34-APART", "STORY"),
			new Mutation("never waits longer for a probe", "1L << this.slowRounds", "1",
					"probesThatTakeLongerThanTheirFirstTimeoutOnlyDelay", "L13-"),
			new Mutation("reports slow founders as lost", "blank.removeIf(this.protocols.bootstrap::isStillForming);",
					"", "foundersThatHaveConsentedOutwaitSilence", "S33-FALSE-LOSS"),
			new Mutation("waits for a founder that is gone", "&& hasGivenUp(round, address)", "&& false",
					"foundersStartOverWithoutOneThatIsGone", "L13-"),
			new Mutation("does not wait for a starting instance",
					"mayHaveStartingInstance(memory, seen.round(), local.shutdown())", "false",
					"instancesThatAllStopWaitForAStartingOne", "STORY", "L13-"),
			// For what a group waits
			new Mutation("waits for a standby that has left", "replicas.put(id, Excuse.LEAVING)", "{ }",
					"recoveryDoesNotWaitForAnEvictedInstance", "STORY"),
			new Mutation("exits before the group has committed that",
					"this.state.participants().appliedMembership().isLeaving(this.state.self())",
					"stoppingNanos() > 200_000_000", "drainEndsOnlyOnceTheGroupHasCommittedIt", "STORY"),
			new Mutation("releases no standby", ".or(this::release)", "", "drainEndsOnlyOnceTheGroupHasCommittedIt",
					"STORY"),
			new Mutation("keeps a released standby that has restarted", "|| hasRestarted(standby)", "",
					"leavingStandbyThatRestartsFromItsDiskJoinsAgain", "L13-"),
			new Mutation("passes over a leaving standby that it has supported",
					"&& !this.contact.supported().contains(id)", "", "voterThatHasConsentedToALeavingStandbyWaitsForIt",
					"STORY"),
			new Mutation("passes over other leaving standbys as one of them",
					"!this.failureDetector.isInContact(id) && !lacksState(id)", "false",
					"leavingStandbysWaitForEachOther", "STORY"),
			new Mutation("gives up on a stopping voter that still runs", "round.hasDropped(replica.address()) ||",
					"true ||", "stoppingVoterIsWaitedForWhileItAcceptsConnections", "STORY"),
			new Mutation("gives up on a stopping voter during its drain",
					"seen.autopilot().drainTimeoutNanos() + PolicyTiming.EXIT_NANOS", "0",
					"stoppingVoterIsWaitedForDuringItsDrain", "STORY"),
			new Mutation("never forgets an announced stop", "|| mayHaveRestarted(replica, seen)", "",
					"memberThatHasRestartedAfterItsStopIsWaitedFor", "STORY"),
			new Mutation("waits for members whose stop is over", "stops.putIfAbsent(replica, nowNanos);", "",
					"replacementContinuesWithTheStateThatItHasJustFetched", "L13-"),
			new Mutation("continues beside a silent instance", "return answered &&", "return",
					"replacementWaitsForAListedInstanceThatMayHaveTakenOver", "STORY"),

			new Mutation("waits out those that are gone in each election", "excuse(voter).isPresent()", "false",
					"twoReplacementsWithTheSameLogAgreeOnOneSurvivor", "STORY", "L13-"),
			new Mutation("expects a member to recover without a primary", "&& mayHavePrimary(configuration)", "",
					"standbyContinuesAGroupOfTwoWhoseBackupLags", "L13-"),
			new Mutation("never continues between epochs", "!this.vanished.isEmpty() ||", "",
					"survivorBetweenTwoEpochsContinues", "L13-"),
			new Mutation("keeps a log for the operator that the successor has",
					"other.ancestry().hasInherited(this.local.id(), this.local.logPosition())", "false",
					"dismissedStandbyJoinsTheSuccessorByItself", "L13-"),
			new Mutation("gives up a log that the successor lacks",
					"&& logPosition.compareTo(this.succession.position()) <= 0", "",
					"groupThatARecoveryHasReplacedNeverResumes", "STORY", "L13-"),
			new Mutation("waits for a pod without a process", "&& !vacant.contains(address)) {", ") {",
					"twoOfThreeFormAGroupBesideAPodWithoutAProcess", "L13-"),
			new Mutation("passes over a refusal at once", "&& lasting &&", "&&",
					"threeOfFourFormAGroupBesideAPodWithoutAProcess", "STORY"),
			new Mutation("trusts a group that has passed over a refusal", "|| !vacant().isEmpty()", "",
					"threeOfFourFormAGroupBesideAPodWithoutAProcess", "STORY"),
			new Mutation("takes silence for a refusal", "this.round.hasFailed(it, ProbeResult.Unknown.Cause.REFUSED)",
					"this.round.result(it) instanceof ProbeResult.Unknown", "silentAddressStillBlocksTheFirstGroup",
					"STORY"),
			new Mutation("lets a majority of the answer form a group",
					"3 * answering >= 2L * this.round.answer().size()", "2 * answering > this.round.answer().size()",
					"rolloutToAnotherPortStallsWithAFullSurgeAndAnEviction", "STORY"),
			new Mutation("waits for replicas that have said that they have no state",
					"result instanceof ProbeResult.NoGroup || result instanceof ProbeResult.OtherInstallation", "false",
					"twoInstancesThatCrashSecondsApartFormAnEmptyGroup", "L13-"),
			new Mutation("forgets that a replica has had no state", "|| this.stateless.contains(replica)", "",
					"recoveryDoesNotWaitForAnInstanceThatHasLeftWithoutState", "L13-"),
			new Mutation("overlooks that a replica has regained its state", "!hasQuorum && lacksState", "lacksState",
					"recoveryWaitsForAnInstanceThatHasRegainedItsState", "STORY"),
			new Mutation("replaces a group that it has seen although it should wait",
					"this.memory.groupId() == null || this.settings.continues()", "true",
					"settingToWaitKeepsAFewInstancesFromReplacingAGroupThatTheyHaveSeen", "STORY"),
			new Mutation("never resumes", "Rule.RESUME, new Action.Resume()", "Rule.RESUME, new Action.CarryOn()",
					"groupResumesOnceTheOlderOneIsSilentAndYieldsAgainOnContact", "L13-"),
			new Mutation("resumes beside the other group", "!this.seen.round().rivalsOf(this.local).isEmpty()", "false",
					"groupResumesOnceTheOlderOneIsSilentAndYieldsAgainOnContact", "STORY"),
			new Mutation("forgets the other group", "targets.addAll(memory.contacts().rivals());", "",
					"groupResumesOnceTheOlderOneIsSilentAndYieldsAgainOnContact", "STORY", "L13-"),
			new Mutation("resumes after a recovery", "yielded.reason() != Condition.Yielded.Reason.PREDECESSOR", "true",
					"groupThatARecoveryHasReplacedNeverResumes", "STORY"),
			new Mutation("discards its copy before it has another", "transition.retainsState() &&", "false &&",
					"groupReturnsFromTheCopyOfAStandbyIfTheSurvivorCrashes", "S35-STATE-KEPT", "STORY"),
			new Mutation("forgets the stops that its last replica has heard of", "GroupSummary.of(last)",
					"GroupSummary.of(null)", "removedMemberRemembersAStopThatOnlyItsReplicaHasHeardOf", "L13-"),
			new Mutation("continues from a copy beside a silent replica",
					"awaitSilentReplicas(isSelf(this.heir) ? Reason.RETAINED : Reason.SILENT_REPLICAS, List.of())",
					"null", "copyWaitsForASilentSurvivorUntilAnOperatorContinuesIt", "STORY"),
			new Mutation("leaves the only vote with an application that is never ready",
					"|| this.members.stream().noneMatch((member) -> member.isEligible() || member.isStopping())", "",
					"applicationThatIsNeverReadyGetsThreeVoters", "STORY"),
			new Mutation("is ready before it votes", "return (!this.over || rejoins) && this.state.isStandby();",
					"return false;", "instanceIsReadyOnlyOnceItVotes", "STORY"),
			new Mutation("waits for a vote that is not due", "&& this.failureDetector.reachable() < options.voters()",
					"", "instanceIsReadyOnlyOnceItVotes", "STORY"),
			new Mutation("waits for a vote without a limit", "this.state.nowNanos() - this.sinceNanos >= MAX_NANOS",
					"false", "readinessWaitsForAVoteForAtMostTenSeconds", "L13-"),
			new Mutation("keeps the sessions of an outdated log", "maps.without(layout::grantsAccess)", "maps",
					"survivorThatWasCutOffEndsAllSessions", "S35-SESSION-ENDED"),
			new Mutation("takes a closed connection for an exit", "if (isStopping(memberId)) {", "{",
					"closedConnectionsProveNoExit", "S35-SESSION-ENDED"),
			new Mutation("forgets that it has helped a member to recover", "+ (helps ? 1 : 0)", "",
					"exitIsNoProofOnceTheSurvivorHasHelpedThatMemberToRecover", "S35-SESSION-ENDED"),
			new Mutation("lets an operator pass over a more recent log", "!findings.ahead().isEmpty()", "false",
					"operatorIsSentToASurvivorThatTheOutdatedOneDoesNotKnow", "STORY"),
			new Mutation("refuses for good as a founder", "refusing ? List.of(round.ownAddress())",
					"false ? List.of(round.ownAddress())", "founderThatHearsFromAReplicaOfTheLostGroupStartsOver",
					"L13-"),
			new Mutation("trusts an old exit", "&& peer(memberId).statelessNanos - nanos >= 0", "",
					"exitIsNoProofOnceThatMemberMayHaveRecoveredOutOfReach", "S35-SESSION-ENDED"),
			new Mutation("expects to be asked although it is leaving",
					"!this.failureDetector.isInContact(id) && !lacksState(id)", "false",
					"leavingStandbyExpectsASuccessorThatHasNotAskedIt", "S35-SESSION-ENDED"),
			new Mutation("exits unnoticed while it is suspended", "> PolicyTiming.SUSPENDED_DRAIN_NANOS", ">= 0",
					"groupResumesWithoutInstancesThatHaveStoppedMeanwhile", "L13-"),
			new Mutation("ends the sessions of a log that was caught up",
					"this.exitsNanos != Peer.NEVER && !mayHaveSuccessor", "false",
					"survivorThatWasCaughtUpKeepsTheSessions", "STORY"),
			new Mutation("takes contact for being caught up", "&& !this.lagging.getAsBoolean()", "",
					"survivorThatHeardThePrimaryButLackedEntriesEndsAllSessions", "S35-SESSION-ENDED"),
			new Mutation("forgets the successor to which it has consented",
					"!election.haveLogs(this.contact.supported())", "false",
					"survivorThatHasConsentedToALostSuccessorReportsALoss", "S35-LOSS-REPORTED"),
			new Mutation("pauses and jumps with a complete log", "if (!succession.complete()) {", "if (true) {",
					"completeLogNeedsNoPauseAndNoJump", "S35-FENCING", "STORY"),
			new Mutation("lets tokens jump without a warning", "+ tokens(it.tokensAheadNanos())", "",
					"survivorThatWasCaughtUpKeepsTheSessions", "S35-FENCING"),
			new Mutation("waits out a closed connection",
					"peer(memberId).disconnected = true; if (isStopping(memberId))", "if (isStopping(memberId))",
					"voterWhoseAddressVanishesWithItIsReplacedSoon", "L13-"),
			// Settings, the platform and rare states
			new Mutation("trusts an answer from before its stop", "round.startedNanos() - shutdown.sinceNanos() < 0",
					"false", "answerFromBeforeAStopDoesNotEndTheWaitForAStartingInstance", "STORY"),
			new Mutation("ignores vr.bootstrap=never", "!seen.settings().mayBootstrap()", "false",
					"instancesThatMayNotBootstrapJoinAGroupButFormNone", "S37-NEVER"),
			new Mutation("forms a small group despite a minimum", "&& this.minInstances == null", "",
					"oneOfTwoRequiredInstancesFormsNoGroup", "STORY"),
			new Mutation("forms a group on the answer of DNS despite a platform", "round.startedNanos(), instances,",
					"round.startedNanos(), round.answer(),", "platformListsAGroupThatDnsHides", "S37-MARKER"),
			new Mutation("falls back on DNS while the API is down", "List.of(), problem, round.ownAddress()",
					"round.answer(), null, round.ownAddress()", "platformListsAGroupThatDnsHides", "S37-MARKER"),
			new Mutation("ignores the marker", "if (recordsGroup)", "if (false)",
					"markerKeepsAFirstRolloutFromReplacingAGroupBehindAProxy", "S12-ONE-GROUP"),
			new Mutation("lets the API stand in for a failed lookup", "return round.lookupProblem() == null &&",
					"return", "podThatHasNeverResolvedItsNameJoinsNoOtherInstallation", "S34-APART"),
			new Mutation("lets a copy wait despite a proof", "|| PlatformRules.provesGone(seen, replica.address())", "",
					"copyContinuesOnceTheApiProvesThatTheSurvivorIsGone", "L13-"),
			new Mutation("takes a missing DNS record for a proof", "seen.settings().acceptsProof() &&", "",
					"copyWaitsForASilentSurvivorUntilAnOperatorContinuesIt", "STORY"),
			new Mutation("resumes although it has seen a successor", "other.succeeds(this.local.id())", "false",
					"suspendedReplicaNeverResumesOnceItHasSeenASuccessor", "STORY"),
			new Mutation("lets a refusal hide a copy", "!refusing.isEmpty() && this.heir == null",
					"!refusing.isEmpty()", "instanceThatMayNotBootstrapLetsAnotherContinueFromItsCopy", "L13-"),
			new Mutation("shows its group before it knows its installation", "history.cannotPlace(probe)", "false",
					"durableMemberThatHasNeverResolvedItsNameAdmitsNoOtherInstallation", "STORY"),
			new Mutation("yields before it knows its installation", "this.history.resolved() ||", "true ||",
					"durableMemberThatHasNeverResolvedItsNameYieldsToNoOtherInstallation", "S34-APART"),
			// Each place at which a node with discovery discards state
			new Mutation("starts over as a founder on silence", "return round.hasDropped(founder);", "return true;",
					"foundersThatHaveConsentedOutwaitSilence", "STORY", "S33-"),
			new Mutation("looks for its group before it has retired",
					"current.status() == Status.RETIRED && this.mayJoin && !this.hasServed",
					"current.status() == Status.TRANSITIONING", "replacedMemberKeepsItsStateUntilTheNewEpochWorks",
					"S31-LEAVES-EARLY"),
			new Mutation("follows discovery into an epoch that may need it", "&& own.checked() && own.hasQuorum()", "",
					"cutOffMemberKeepsItsStateUntilTheNewEpochWorks", "S31-LEAVES-EARLY"),
			new Mutation("repairs a replica that runs", "this.state instanceof Repairable", "true",
					"repairDiscardsOnlyAReplicaThatHasStopped", "S31-LEAVES-EARLY"),
			new Mutation("forms a group over a damaged disk", "if (this.storage.isUsed())", "if (false)",
					"damagedJournalsOfAllMembersPreventANewGroup", "STORY"));

	@ParameterizedTest
	@FieldSource("MUTATIONS")
	@Tag("mutation")
	void mutationIsCaughtByItsStory(Mutation mutation) {
		Class<?> stories = Stream
			.of(AutopilotStoryTests.class, AutopilotVoterTests.class, AutopilotLifeTests.class,
					AutopilotWaitTests.class, AutopilotContinuityTests.class, AutopilotSettingsTests.class,
					AutopilotStateTests.class)
			.filter((type) -> ReflectionUtils.findMethod(type, mutation.story()) != null)
			.findFirst()
			.orElseThrow();
		mutation.rule().isCaughtBy(stories, mutation.story(), mutation.checks());
	}

	/** Discovery, its findings and the pings each prevent it. */
	@Test
	@Tag("mutation")
	void continuingBesideAMoreRecentLogIsCaught() {
		NaiveRule.replace("|| other.group().logPosition().compareTo(own.logPosition()) > 0", "")
			.and("refusal = unknownLogs();", "")
			.isCaughtBy(AutopilotWaitTests.class, "outdatedSurvivorLeavesTheRecoveryToOneThatItDoesNotKnow", "STORY",
					"S30-");
	}

	/**
	 * Shows that the random runs can fail.
	 */
	@Test
	@EnabledIfSystemProperty(named = "seeds", matches = ".+")
	@Tag("mutation")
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
