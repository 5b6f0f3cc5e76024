package dev.viewstamped.simulator.recovery;

import java.util.List;

import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Simpler rules for a forced recovery, which the stories must reject.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
class RecoveryMutationTests {

	static final List<Mutation> MUTATIONS = List.of(
			new Mutation("keeps only committed entries",
					NaiveRule.replace("this.applier.appliedNumber() + 1, log.opNumber())",
							"this.applier.appliedNumber() + 1, this.state.commitNumber())"),
					"keepsEntriesThatAreNotKnownToBeCommitted", "S30-WHOLE-LOG"),
			new Mutation("lets automatic attempts interrupt an operator", NaiveRule.replace("servesOperator() ||", ""),
					"automaticAttemptsDoNotInterruptAnOperator", "STORY"),
			new Mutation("leaves a replaced directory unfenced",
					NaiveRule.replace("Condition.Succeeded it when isDurable()",
							"Condition.Succeeded it when false && isDurable()"),
					"predecessorThatHasMetItsSuccessorNeverServesAfterARestart", "STORY"),
			// Each transition of a node with fixed addresses, and what it does to the
			// disk
			new Mutation("discards the survivor's disk",
					NaiveRule.replace("RECOVERED (State.KEEP", "RECOVERED (State.GIVE_UP"),
					"survivorKeepsItsDiskUntilTheSuccessorIsDurable", "STORY"),
			new Mutation("keeps its disk in a repair",
					NaiveRule.replace("REPAIRED (State.GIVE_UP", "REPAIRED (State.KEEP")
						.and("String path = this.storage.setAside(now());", "String path = \"\";"),
					"repairedMemberOfThePredecessorJoinsTheSuccessor", "L12-LIVENESS"),
			new Mutation("returns with the predecessor's disk",
					NaiveRule.replace("READMITTED (State.GIVE_UP", "READMITTED (State.KEEP")
						.and("&& state.persistentState().isOfIncarnationIn(location, memberId)", ""),
					"consentingMemberReturnsWithoutItsOldState", "L12-LIVENESS", "NOT-STOPPED"),
			new Mutation("enters an epoch with the disk of another incarnation",
					NaiveRule.replace("RELOCATED (State.GIVE_UP", "RELOCATED (State.KEEP")
						.and("&& state.persistentState().isOfIncarnationIn(location, memberId)", ""),
					"incarnationThatAnEpochDoesNotListStartsOver", "L12-LIVENESS"),
			new Mutation("answers pings although it has to start over",
					NaiveRule.replace("return this.state.isOutsideEpoch() && this.state.isMember();", "return false;"),
					"incarnationThatAnEpochDoesNotListCountsForNoQuorum", "STORY"),
			new Mutation("skips no op-numbers",
					NaiveRule.replace(
							"this.last.opNumber() + RestorableState.skippedOps(nowNanos - this.timestampNanos)",
							"this.last.opNumber()"),
					"keepsEntriesThatAreNotKnownToBeCommitted", "S30-OP-NUMBERS-RISE"),
			new Mutation("needs no confirmation",
					NaiveRule.replace("this.gone.get(voter.memberId())", "VoteExemption.CONFIRMED_BY_OPERATOR"),
					"servesAloneAndTakesMembersBackOneByOne", "STORY"),
			new Mutation("never takes members back", NaiveRule.replace("this.readmission.proceed();", ""),
					"servesAloneAndTakesMembersBackOneByOne", "L12-LIVENESS"),
			new Mutation("ignores a quorum",
					NaiveRule.replace("oldGroupCanContinue() ? new Refused", "false ? new Refused"),
					"refusesWhileThereIsAQuorum", "STORY"),
			new Mutation("ignores the quorum of another member",
					NaiveRule.replace("!with((vote) -> vote.voterState() == VoterState.SERVING).isEmpty()", "false"),
					"refusesIfAnotherMemberHasAQuorum", "STORY"),
			new Mutation("ignores a more recent log",
					NaiveRule.replace("vote.position().compareTo(this.proposal.position()) > 0", "false"),
					"refusesIfAnotherMemberHasAMoreRecentLog", "S30-MOST-RECENT"),
			new Mutation("does without a silent standby",
					NaiveRule.replace("automatic ? Set.of() : surviving.promotableStandbys()", "Set.of()"),
					"refusesWhileAStandbyIsSilent", "S30-MOST-RECENT"),
			new Mutation("pursues its proposal after a consent",
					NaiveRule.replace("onConsent(proposal.header().from()); if (this.attempt != null)",
							"onConsent(proposal.header().from()); if (false)"),
					"survivorsWithEqualLogsDoNotBothContinue", "S30-ONE-SUCCESSOR"),
			new Mutation("serves on beside its successor",
					NaiveRule.replace("if (hasState() && !hasConsentedTo(location.groupId())) {",
							"if (hasState() && !hasConsentedTo(location.groupId())) { if (true) { return; }"),
					"predecessorStopsOnContactDespiteItsQuorum", "STORY"),
			new Mutation("does not pass the announcement on", NaiveRule.replace(
					".broadcastToFollowers(new StartEpoch(this.state.header(), message.membership(), message.history()));",
					".membership();"), "predecessorStopsOnContactDespiteItsQuorum", "STORY"),
			new Mutation("discards entries that it got after its consent",
					NaiveRule.replace("&& position().compareTo(proposal.position()) <= 0);", ");"),
					"memberWhoseLogHasGrownSinceItsConsentKeepsIt", "STORY"),
			new Mutation("takes part in its old group while it builds the new one",
					NaiveRule.replace("return isFounding() || this.voter.isLeaving();",
							"return this.voter.isLeaving();"),
					"survivorAcknowledgesNothingOnceItHasDecided", "S30-WHOLE-LOG"),
			new Mutation("announces a successor that is not durable",
					NaiveRule.replace("history != null && !isUnconfirmedSuccessor()", "history != null"),
					"successorIsAnnouncedOnlyOnceItIsDurable", "S30-DURABLE-SUCCESSOR"),
			new Mutation("recovers with responses from before its vote",
					NaiveRule.replace("this.recovery.startAttempt();", ""), "memberThatHasVotedForgetsEarlierResponses",
					"STORY"),
			new Mutation("helps a member to recover during its election",
					NaiveRule.replace("protocols.forcedRecovery.allowsMemberRecovery()", "true"),
					"survivorHelpsNoMemberToRecoverDuringItsElection", "STORY"),
			new Mutation("admits any process that asks to rejoin",
					NaiveRule.replace("listed.processId().equals(request.replaced())", "true"),
					"delayedRequestToRejoinReplacesNoLaterProcess", "STORY"),
			new Mutation("never lets a witness admit members",
					NaiveRule.replace("primary() == this.replicaNumber && mayBePrimary();",
							"primary() == this.replicaNumber && !kind().isWitness();"),
					"witnessWithTheStateAdmitsTheFullMembers", "L12-LIVENESS"),
			new Mutation("continues by itself without a standby",
					NaiveRule.replace("!this.proposal.automatic() && !mayBeMember(", "!mayBeMember("),
					"silentStandbyBlocksUntilItsAddressAsksToJoin", "STORY"),
			new Mutation("ignores a later epoch",
					NaiveRule.replace("vote.knownEpoch() > epoch && !isDeclaredGone(vote)", "false"),
					"laterEpochBlocksTheSurvivor", "STORY", "S30-MOST-RECENT"),
			new Mutation("continues by itself although the others could commit",
					NaiveRule.replace("this.proposal.automatic() && othersSuffice", "false"),
					"survivorWaitsIfTheOthersCouldCommitWithoutIt", "STORY"),
			new Mutation("believes the survivor's clock at once",
					NaiveRule.replace("learn(successor.followedNanos(),", "learn(0,"),
					"wrongClockOfTheSurvivorCountsAsAStep", "STORY"),
			new Mutation("does not ask absent members",
					NaiveRule.replace("this.ancestry = last.ancestry();", "this.ancestry = GroupAncestry.NONE;"),
					"absentMemberMustConsentToTheNextRecovery", "S30-MOST-RECENT"),
			new Mutation("counts a quorum in an epoch that has not started",
					NaiveRule.replace("vote.knownEpoch() >= configuration.epoch()", "true"),
					"epochThatHasNotStartedHasNoQuorum", "STORY"),
			new Mutation("bootstraps although it knows of a successor",
					NaiveRule.replace("this.state.bootstrapConsent().groupFound(); this.leaving = hasState();",
							"this.leaving = hasState();"),
					"membersThatKnowOfASuccessorFormNoEmptyGroup", "STORY"),
			new Mutation("continues by itself from a damaged disk",
					NaiveRule.replace("stalled && this.voter.hasState()", "!this.failureDetector.quorum().hasQuorum()"),
					"longestIntactPrefixIsRecoveredOnlyOnRequest", "S30-DAMAGE-IS-EXPLICIT"));

	static final List<Mutation> INVENTORY_MUTATIONS = List.of(
			new Mutation("waits for replicas that no longer exist",
					NaiveRule.replace("this.occupied.contains(voter.address())", "true"),
					"continuesOnceTheOthersAreGoneAndNewPodsConsent", "STORY"),
			new Mutation("takes silence for proof",
					NaiveRule.replace("this.occupied.contains(voter.address())", "false"),
					"standbyWithTheMostRecentLogIsTheSurvivor", "S30-MOST-RECENT"),
			new Mutation("asks only the replicas that it knows",
					NaiveRule.replace("unknown.isEmpty() ? null : new Refused", "true ? null : new Refused"),
					"survivorThatWasReplacedWithoutKnowingItWaits", "S30-PREDECESSOR-ENDS"),
			new Mutation("does not ask replaced members",
					NaiveRule.replace("unknownAddresses().contains(member.address())", "false"),
					"replacedMemberThatReturnsTooLateConsents", "STORY"),
			new Mutation("waits between epochs for members that are gone",
					NaiveRule.replace("(missing > 0) ? new Condition.NoQuorum", "false ? new Condition.NoQuorum"),
					"survivorThatLacksTheStartOfAnEpochNamesTheMembersToConfirm", "STORY"),
			new Mutation("takes only one inventory", NaiveRule.replace("election.hasSameInventory(instances)", "true"),
					"consentOfAnEarlierProcessDoesNotCount", "STORY"),
			new Mutation("remembers only its latest consent",
					NaiveRule.replace("!this.state.knownMembership().isKnown(survivor)", "true"),
					"oneOfManyEqualSurvivorsContinuesAndTheOthersFollow", "L12-LIVENESS"));

	@ParameterizedTest
	@FieldSource("INVENTORY_MUTATIONS")
	@Tag("mutation")
	void mutationOfTheInventoryIsCaughtByItsStory(Mutation mutation) {
		mutation.rule().isCaughtBy(InventoryStoryTests.class, mutation.story(), mutation.checks());
	}

	@ParameterizedTest
	@FieldSource("MUTATIONS")
	@Tag("mutation")
	void mutationIsCaughtByItsStory(Mutation mutation) {
		mutation.rule().isCaughtBy(ForcedRecoveryStoryTests.class, mutation.story(), mutation.checks());
	}

	/**
	 * Shows that the random runs can fail. Mutations that need a precise schedule are
	 * left to their stories.
	 */
	@Test
	@EnabledIfSystemProperty(named = "seeds", matches = ".+")
	@Tag("mutation")
	void randomRunsFindLostCommands() {
		for (Mutation mutation : MUTATIONS) {
			if (List.of("keeps only committed entries", "ignores a more recent log").contains(mutation.description())) {
				System.out.printf("A replica that %s: %s%n", mutation,
						mutation.rule().isFoundBySeeds(RecoveryRun.class, 1, 3000, "S30-"));
			}
		}
	}

	/**
	 * A mutation, the test method that has its schedule, and the checks of which one must
	 * fail.
	 */
	record Mutation(String description, NaiveRule rule, String story, String... checks) {

		@Override
		public String toString() {
			return this.description;
		}

	}

}
