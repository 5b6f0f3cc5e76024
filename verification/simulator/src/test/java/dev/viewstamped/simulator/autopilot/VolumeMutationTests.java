package dev.viewstamped.simulator.autopilot;

import java.util.List;

import dev.viewstamped.simulator.autopilot.AutopilotMutationTests.Mutation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Simpler rules for a durable group with discovery, which {@link VolumeStoryTests} must
 * reject.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
class VolumeMutationTests {

	private static final String REJOINING = "rejoiningReplicaKeepsItsDirectoryAndHasNoVoteUntilItsNewStateIsStored";

	static final List<Mutation> MUTATIONS = List.of(
			new Mutation("takes an ID from its address", "newProcessId(), !this.source.addressConfersId())",
					"newProcessId(), false)", "emptyDirectoryAtTheAddressOfAMemberGetsANewId", "STORY"),
			new Mutation("resumes only as a voter", "WholeLog log = (stored != null)",
					"WholeLog log = (stored != null && stored.persistentState().configuration().contains(this.storage.formerMember()))",
					"standbyThatHasMissedItsPromotionCompletesTheQuorum", "L13-LIVENESS-SIZE"),
			new Mutation("never probes a logged address", "!settings.durable() || own.isConnectedTo(replica)", "true",
					"directoryAtTheAddressOfASilentReplicaIsFound", "L13-LIVENESS-SIZE"),
			new Mutation("ignores groups in the handshake", "&& !groupId.equals(other);", "&& false;",
					"memberOfAnotherGroupIsNoPeer", "STORY"),
			new Mutation("forgets its fence", "String reason = this.storage.fenceFile().read();",
					"String reason = null;", "copyStaysFencedAfterItsOriginalHasStopped", "STORY"),
			new Mutation("skips the first probe", "return resumption.awaitLookup()",
					"return Optional.of(new Decision(Rule.RESUME_DIRECTORY, new Action.Resume()))",
					"firstSingleInstanceToServeContinues", "STORY"),
			new Mutation("shrinks the group as it stops", "&& size <= this.state.reported().maxVoters();", "&& false;",
					"anyTwoDirectoriesResumeAfterStopsInTurn", "S38-KEEPS-SIZE"),
			new Mutation("shrinks during a brief silence", "Math.max(patienceNanos, FailureDetector",
					"Math.max(0, FailureDetector", "groupDoesNotShrinkWhileTheLastLargerSettingIsBrieflySilent",
					"STORY"),
			new Mutation("shrinks before it knows every setting",
					"(voters > 0) ? voters : this.state.configuration().size()", "voters",
					"groupDoesNotShrinkBeforeItKnowsTheSettingOfALateInstance", "S31-SIZE"),
			new Mutation("discards its state before it rejoins",
					"if (transition.givesUpState()) { this.storage.close(); }",
					"if (transition.givesUpState()) { this.storage.discard(); }", REJOINING, "STORY"),
			new Mutation("is promoted before its state is stored",
					"return this.durable && !this.resumed && this.storedSequence == 0;", "return false;", REJOINING,
					"STORY", "S38-STORED-BEFORE-VOTE"),
			new Mutation("forms a small group by default", "this.minInstances, autopilot.voters()",
					"this.minInstances, 1", "twoEmptyInstancesWaitForTheDirectory", "STORY"),
			new Mutation("restores only up to the commit-number", "List<Entry> entries = stored.entries();",
					"List<Entry> entries = stored.entries().stream().filter((it) -> it.opNumber() <= persistent.commitNumber()).toList();",
					"wholeLogOfADirectoryHasTheWriteFromJustBeforeAPowerFailure", "STORY"),
			new Mutation("rules out a second successor", "+ otherSuccessor(it)", "",
					"secondForcedRecoveryWarnsOfTheFirst", "S35-LOSS-REPORTED"),
			new Mutation("waits for a first primary that has stopped", "|| hasAbsentFirstPrimary()", "",
					"epochWhoseFirstPrimaryHasStoppedWaitsForNoTimeout", "L13-LIVENESS-SEAMLESS"),
			new Mutation("resumes beside a larger group", "return this.own.isSmallerThan(other) ||", "return",
					"strayInstanceDoesNotWinWhileProductionHasNoQuorum", "STORY"),
			new Mutation("keeps its group after it has left for a successor",
					"decision.rule() == Decision.Rule.JOIN_SUCCESSOR", "false",
					"voterThatHasLeftForASuccessorDoesNotResumeItsGroup", "STORY"));

	private static final Mutation REPAIR_DELETES = new Mutation("repair deletes",
			"String path = setAside().move(this.groupName, now);",
			"String path = \"set-aside-\"; StorageIdentity.markLost(this.disk.directory()); try { for (String name : this.disk.directory().list()) { if (!name.equals(\"superblock\")) { this.disk.directory().delete(name); } } } catch (java.io.IOException ex) { }",
			"repairOfEachInstanceInTurnKeepsTheData", "S39-WRITE-KEPT");

	private static final Mutation REPAIR_WITHOUT_GROUP = new Mutation("repair without a group",
			"return RepairResult.NO_GROUP;", "return null;", "repairIsRefusedWithoutAQuorum", "S39-REPAIR-NEEDS-GROUP");

	static final List<Mutation> ADVICE_MUTATIONS = List.of(REPAIR_DELETES, REPAIR_WITHOUT_GROUP,
			new Mutation("is fenced beside a younger group", "return formedEmpty &&", "return false &&",
					"volumesThatAreMountedInTurnResume", "STORY"),
			new Mutation("waits beside a recovered group", "&& other.ancestry.predecessors().isEmpty();", ";",
					"recoveredGroupFencesAnOlderDirectory", "L13-LIVENESS-SIZE"),
			new Mutation("takes silence for a lost quorum", "|| hasSilentQuorum(seen.round())", "",
					"majorityWaitsWhileTheYoungerGroupHasAQuorum", "STORY"),
			new Mutation("takes turns", "&& hasWrittenLater(other)", "&& false", "youngerGroupTakesNoSecondTurn",
					"STORY"),
			new Mutation("waits for a directory of another group to replace it",
					"&& it.group().id().equals(memory.groupId()))", ")", "volumesThatAreMountedInTurnResume", "STORY"),
			new Mutation("lets any successor replace its directory",
					"this.storage.releaseTo(joined.location(), now());", "",
					"removedMemberSetsItsDirectoryAsideForASuccessorThatLacksItsWrites", "S39-WRITE-KEPT"),
			new Mutation("trusts the group that has replaced it", "if (lacksCommittedEntry(message))", "if (false)",
					"newestSnapshotKeepsItsWritesAlthoughTheGroupHasReplacedIt", "STORY"),
			new Mutation("trusts any primary of its view", "if (viewStart == primaryViewStart)", "if (true)",
					"newestVolumeAppendsNoEntriesOfOldSnapshotsInItsView", "STORY"),
			new Mutation("names only the applied standbys", "&& !members.isEmpty();", "&& false;",
					"printedRecoveryNamesAStandbyWhoseAdmissionIsOnlyLogged", "STORY"));

	@ParameterizedTest
	@FieldSource("ADVICE_MUTATIONS")
	@Tag("mutation")
	void mutationOfAnAdvisedStepIsCaughtByItsStory(Mutation mutation) {
		mutation.rule().isCaughtBy(UnmountedVolumeStoryTests.class, mutation.story(), mutation.checks());
	}

	@Test
	@Tag("mutation")
	void randomRunsFindTheMutationsOfRepair() {
		for (Mutation mutation : List.of(REPAIR_DELETES, REPAIR_WITHOUT_GROUP)) {
			System.out.println(mutation.rule().isFoundBySeeds(VolumeSimulatorTests.class, 1, 300, mutation.checks()));
		}
	}

	@ParameterizedTest
	@FieldSource("MUTATIONS")
	@Tag("mutation")
	void mutationIsCaughtByItsStory(Mutation mutation) {
		mutation.rule().isCaughtBy(VolumeStoryTests.class, mutation.story(), mutation.checks());
	}

}
