package dev.viewstamped.simulator.autopilot;

import java.util.List;

import dev.viewstamped.simulator.autopilot.AutopilotMutationTests.Mutation;
import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * A mutation for each refusal that keeps a process from acting as a member, which
 * {@link HandshakeStoryTests} must reject. That of another group's directory is in
 * {@link VolumeMutationTests}.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
class HandshakeMutationTests {

	private static final String COPY = "copyAtAnotherAddressGetsNoMessagesWhileItsOriginalIsDown";

	static final List<Mutation> MUTATIONS = List.of(
			new Mutation("ignores the name", "!own.group().equals(other.group())", "false",
					"applicationWithAnotherNameGetsNoState", "STORY"),
			new Mutation("ignores the installation", "Probe.differ(own.installation(), other.installation())", "false",
					"otherInstallationAtTheAddressOfAMemberIsNoPeer", "STORY", "S34-APART", "NOT-STOPPED"),
			new Mutation("ignores the list", "haveOtherLists(own, other) &&", "false &&",
					"membersWithDifferentListsFormNoGroup", "STORY"),
			new Mutation("takes any member for the expected one", "initiator.expectedMemberId() == actual", "true",
					"memberThatHasGuessedAnotherIdIsNotSuperseded", "S41-EXPECTED-MEMBER", "NOT-STOPPED"),
			new Mutation("keeps the ID that it has guessed", "guessesWrong && this.other.hasGroup()", "false",
					"reorderedListIsRolledOut", "L13-LIVENESS-SIZE"),
			new Mutation("accepts a member at any address", "this.known.ids().contains(id) && !same", "false", COPY,
					"STORY"),
			new Mutation("lets a copy without discovery move", "this.other.movable() &&", "", COPY, "STORY",
					"S41-STRAY-SPEAKS"),
			new Mutation("accepts its own ID", "return inUse(Rule.OWN_ID, this.known, id, this.own.processId());",
					"return new Verdict(Rule.NO_ADDRESS);", "processThatClaimsTheIdOfItsTargetIsRefused", "STORY"),
			new Mutation("accepts a duplicate", "responder.equals(other.processId())", "true",
					"duplicateDoesNotDisplaceItsOriginal", "STORY"),
			new Mutation("is superseded for a guess", "Reason.DUPLICATE_MEMBER && own.hasGroup()",
					"Reason.DUPLICATE_MEMBER", "memberThatHasGuessedAnotherIdIsNotSuperseded", "NOT-STOPPED"),
			new Mutation("runs any directory alone", "!keepsFirstList &&", "false &&",
					"copyOfAGrownGroupDoesNotStartAsASingleInstance", "STORY"));

	@ParameterizedTest
	@FieldSource("MUTATIONS")
	@Tag("mutation")
	void mutationIsCaughtByItsStory(Mutation mutation) {
		mutation.rule().isCaughtBy(HandshakeStoryTests.class, mutation.story(), mutation.checks());
	}

	/** Each end of a connection checks the acceptor's ID, so both checks must go. */
	@Test
	@Tag("mutation")
	void takingAnyDirectoryForTheExpectedOneIsCaught() {
		NaiveRule.replace("return notThere(Rule.OTHER_DIRECTORY);", "")
			.and("initiator.expectedMemberId() == actual", "true")
			.isCaughtBy(HandshakeStoryTests.class, "directoriesThatHaveSwappedAddressesResume", "S41-EXPECTED-MEMBER");
	}

}
