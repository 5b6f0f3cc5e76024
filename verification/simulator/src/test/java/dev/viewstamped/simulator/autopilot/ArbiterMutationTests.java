package dev.viewstamped.simulator.autopilot;

import java.util.List;

import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Simpler rules for a takeover, which the {@link ArbiterStoryTests} must reject.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
class ArbiterMutationTests {

	static final List<Mutation> MUTATIONS = List.of(
			new Mutation("overwrites another claim", NaiveRule.replace("line.epoch() >= epoch", "false"),
					"oneSideOfAPartitionContinuesAndTheOtherRejoins", "S30-ONE-SUCCESSOR"),
			new Mutation("writes without comparing",
					NaiveRule.replace("if (replaced) { written.run();", "if (true) { written.run();"),
					"claimsThatOverlapHaveOneWinner", "S30-ONE-SUCCESSOR"),
			new Mutation("wins by reading its own claim", NaiveRule.replace("Line first = (line.epoch()",
					"if (line.equals(own)) { conclude(epoch, Verdict.WON); return; } Line first = (line.epoch()"),
					"claimThatAFailoverForgetsHasNotWon", "S30-ONE-SUCCESSOR"),
			new Mutation("does not compare the stamps", NaiveRule.replace("this.stamp < check.stamp()", "false"),
					"copyOfTheArbiterIsNoticedAtAClaim", "S30-ONE-SUCCESSOR"),
			new Mutation("takes a timeout for a win",
					NaiveRule.replace("this.failure = Objects.requireNonNullElse(thrown",
							"this.verdict = Verdict.WON; this.failure = Objects.requireNonNullElse(thrown"),
					"groupResumesWhileTheArbiterIsDown", "S30-ONE-SUCCESSOR"),
			new Mutation("claims with three voters",
					NaiveRule.replace("configuration.size() == 2 && configuration.replicationQuorum() == 2",
							"configuration.size() >= 2"),
					"oneOfThreeVotersDoesNotClaim", "S30-PREDECESSOR-ENDS"),
			new Mutation("claims as a standby",
					NaiveRule.replace("return appliesTo(this.state.configuration()) && this.state.isMember()",
							"return appliesTo(this.state.configuration())"),
					"standbyDoesNotClaim", "S30-PREDECESSOR-ENDS"),
			new Mutation("claims with a reconfiguration in its log", NaiveRule.replace("|| isEpochEnding()", ""),
					"voterWithAReconfigurationInItsLogDoesNotClaim", "S30-PREDECESSOR-ENDS"),
			new Mutation("captures its log before the claim",
					NaiveRule.replace("private void tickTakeover(Takeover policy) {", """
							private SurvivingState early;
							private void tickTakeover(Takeover policy) {
								if (this.survivor.triesAutomatically()) {
									this.early = this.survivor.capture();
								}
							""")
						.and("SurvivingState surviving = this.survivor.capture();",
								"SurvivingState surviving = this.early;"),
					"winnerKeepsWhatWasCommittedDuringItsClaimAndOutwaitsItsLease", "S30-HONEST-ANSWER"),
			new Mutation("continues while it has granted a lease",
					NaiveRule.replace("takeover() && this.grant.isBinding()", "takeover() && false"),
					"winnerKeepsWhatWasCommittedDuringItsClaimAndOutwaitsItsLease", "S36-ONE-HISTORY"),
			new Mutation("continues although the epoch has changed",
					NaiveRule.replace("(epoch == this.claimedEpoch) ? this.verdict : null", "this.verdict")
						.and("this.claimedEpoch >= this.state.epoch()", "this.claimedEpoch >= 0"),
					"claimIsVoidOnceTheEpochHasChanged", "S30-ONE-SUCCESSOR"),
			new Mutation("lets a void claim block later epochs",
					NaiveRule.replace("line.epoch() >= epoch", "line.epoch() >= 0"),
					"claimIsVoidOnceTheEpochHasChanged", "STORY"),
			new Mutation("discards its state when it reads that it has lost",
					NaiveRule.replace("GroupLocation location = this.protocols.successorVoter.readmission();",
							"""
									if (this.protocols.forcedRecovery.report().arbiter().lost()) {
										return new Ending.Relocated(new GroupLocation(this.state.groupId(), this.state.participants().membership(), 0));
									}
									GroupLocation location = this.protocols.successorVoter.readmission();
									"""),
					"loserKeepsItsStateIfTheWinnerDiesBeforeItContinues", "S31-LEAVES-EARLY"),
			new Mutation("retries under a new ID",
					NaiveRule.replace("line.claimedBy(this.claimant, epoch)",
							"line.claimedBy(this.state.randomId(), epoch)"),
					"lostReplyIsRetriedAsTheSameClaimant", "STORY"),
			new Mutation("leaves before it has won", NaiveRule.replace("return isFounding() || this.voter.isLeaving();",
					"return isFounding() || this.voter.isLeaving() || this.takeover.arbitration().report().failure() != null;"),
					"groupResumesWhileTheArbiterIsDown", "L13-"),
			new Mutation("trusts a consent without a claim", NaiveRule.replace(
					"arbitration.verdict(election.latestConfiguration().epoch()) != Arbitration.Verdict.WON", "false"),
					"winnerThatHasRestartedNeitherRevivesTheOldGroupNorHidesTheLoss", "S30-ONE-SUCCESSOR"),
			new Mutation("helps the other voter to recover without a claim",
					NaiveRule.replace("this.takeover.allowsRecoveryOf(memberId)", "true"),
					"winnerThatHasRestartedNeitherRevivesTheOldGroupNorHidesTheLoss", "S30-PREDECESSOR-ENDS"),

			new Mutation("prepares entries after it has captured its log",
					NaiveRule.replace("this.state.fallSilent();", ""), "primaryThatWinsPreparesNothingMore", "S30-"),
			new Mutation("keeps a claim that it has never sent", NaiveRule.replace("this.arbitration.withdraw();", ""),
					"groupResumesWhileTheArbiterIsDown", "STORY"),
			new Mutation("suspects a takeover without having announced a token",
					NaiveRule.replace("this.arbitration.hasAnnouncedToken() ||", "true ||"),
					"arbiterThatHasNeverWorkedDoesNoHarm", "STORY"),
			new Mutation("does not compare the tokens",
					NaiveRule.replace("check != null && hasChecked(check.token())", "check != null"),
					"deletedRowLetsNobodyElseWin", "S30-ONE-SUCCESSOR"),
			new Mutation("erases the lines of other groups", NaiveRule.replace(".limit(MAX_LINES)", ".limit(1)"),
					"oneSideOfAPartitionContinuesAndTheOtherRejoins", "STORY"),
			new Mutation("rejoins only if the successor has its whole log",
					NaiveRule.replace("(this.completeMask >> index & 1) == 1", "false"),
					"loserWithALongerLogRejoinsAfterTwoTakeovers", "L13-"),
			new Mutation("consents to a standby's recovery",
					NaiveRule.replace("this.takeover.precedesRecoveryOf(automatic.header().from())", "false"),
					"standbyDoesNotObstructATakeover", "STORY"),
			new Mutation("consents to a standby's recovery before its first check",
					NaiveRule.replace("mayBeSharedWith(other())", "isSharedWith(other())"),
					"standbyDoesNotObstructAVoterThatHasYetToCheckItsArbiter", "STORY"));

	@ParameterizedTest
	@FieldSource("MUTATIONS")
	@Tag("mutation")
	void mutationIsCaughtByItsStory(Mutation mutation) {
		mutation.rule().isCaughtBy(ArbiterStoryTests.class, mutation.story(), mutation.check());
	}

	record Mutation(String description, NaiveRule rule, String story, String check) {

		@Override
		public String toString() {
			return this.description;
		}

	}

}
