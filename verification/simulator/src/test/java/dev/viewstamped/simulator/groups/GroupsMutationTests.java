package dev.viewstamped.simulator.groups;

import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simpler rules for transactions, moves and cuts, which the simulator must reject. The
 * random runs are made only in the {@code simulate} profile.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
class GroupsMutationTests {

	private static final long SEEDS = 500;

	static final List<Mutation> MUTATIONS = List.of(
			new Mutation("lets attempts survive a view change",
					NaiveRule.replace("this.context.messenger().reset();", "").and("this.coordinator.reset();", ""),
					"attemptEndsWithItsView", 0, "S20-ATOMIC"),
			new Mutation("aborts its attempts when it steps down", NaiveRule.replace("this.undecided.clear();",
					"this.undecided.clear(); this.appended.forEach((turn) -> turn.attempt().remoteLocks().forEach((held) -> this.context.messenger().release(held.step().group(), "
							+ "new dev.viewstamped.internal.shard.model.ShardMessage.Release(turn.attempt().id(), 0))));"),
					"primaryThatStepsDownReleasesNothing", 0, "S20-ATOMIC"),
			new Mutation("answers Resolve from the applied state",
					NaiveRule.replace("mayRelease(resolve, command.head())", "mayRelease(resolve, applied())"),
					"resolveSeesADecisionThatIsNotCommitted", 0, "S20-ATOMIC"),
			new Mutation("sends Commit when the decision is appended", NaiveRule.replace(
					"record.put(ShardState.DECISIONS, decision.key(), ShardJson.write(decision), null);",
					"""
							record.put(ShardState.DECISIONS, decision.key(), ShardJson.write(decision), null);
							this.attempt.remoteLocks().stream().map((held) -> held.step().group()).filter((group) -> group.number() == decision.participant())
							.forEach((group) -> this.context.messenger().send(group, decision.commit(), (done) -> {}, (failure) -> {}));"""),
					"commitLeavesOnlyAfterTheDecisionIsCommitted", 3, "S20-ATOMIC"),
			new Mutation("grants a lock before its entry is committed",
					NaiveRule.replace("this.stateMachine.appended(entry.opNumber(), payload);",
							"""
									this.stateMachine.appended(entry.opNumber(), payload);
									var call = dev.viewstamped.internal.protocol.state.WriteSet.decode(payload);
									if (call.command().equals("vr.group.lock") && call.reply()[0] == 0) {
									this.state.network().reply(arrival.origin(), new dev.viewstamped.internal.protocol.message.Reply(
									this.state.groupId(), request.client(), entry.epoch(), entry.view(), request.requestNumber(), entry.viewstamp(),
									dev.viewstamped.internal.protocol.message.Reply.Outcome.EXECUTED, call.reply()));
									}"""),
					"lockIsGrantedOnlyAfterItsCommit", 1, "S20-ATOMIC", "S20-ONE-OWNER"),
			new Mutation("knows a lock by its ID alone",
					NaiveRule.replace("holder == null || holder.opNumber() != commit.opNumber()", "holder == null"),
					"repeatedCommitDoesNotMatchALateLock", 0, "S20-ATOMIC"),
			new Mutation("releases what it has only read when the handler returns", NaiveRule.replace(
					"if (this.changes.isEmpty()) { return null; }",
					"if (this.changes.isEmpty()) { this.held.release(this.context.messenger()); return null; }"),
					"partitionThatIsOnlyReadStaysLockedUntilTheCommit", 0, "S20-SERIALIZABLE"),
			new Mutation("lets queries read through locks",
					NaiveRule.replace("holder != null && holder.opNumber() <= sinceOpNumber", "false"),
					"queryWaitsForTheLockThatItFinds", 2, "S20-SERIALIZABLE", "S13-CAUSAL-READ"),
			new Mutation("lets a query on several partitions ignore later locks",
					NaiveRule.replace("holder != null && !single && sinceOpNumber > 0", "false"),
					"queryOnSeveralPartitionsRespectsLaterLocks", 0, "S20-SERIALIZABLE"),
			new Mutation("never locks its own partitions",
					NaiveRule.replace(
							"(locks.getLast().group().number() == own) ? locks.removeLast().prefixes() : List.of();",
							"""
									locks.stream().filter((step) -> step.group().number() == own).flatMap((step) -> step.prefixes().stream()).toList();
									locks.removeIf((step) -> step.group().number() == own);"""),
					"coordinatorsInOppositeDirectionsDoNotDeadlock", 0, "L10-LIVENESS-NO-DEADLOCK"),
			new Mutation("checks its ownership only at the start",
					NaiveRule.replace(
							"!turn.unlocked().stream().allMatch((prefix) -> ownership.owns(Partition.slotOf(prefix)))",
							"false"),
					"ownershipIsCheckedAgainWhenTheHandlerRuns", 0, "S20-ATOMIC", "S20-SERIALIZABLE"),
			new Mutation("imports whatever is due to it", NaiveRule.replace(
					"!owned.get(slot) && directory.homeOf(slot) == own",
					"(!owned.get(slot) || this.context.topology().ownerOf(slot) != own) && directory.homeOf(slot) == own")
				.and("this.slots.stream().anyMatch(command.head().ownership()::owns)", "false"),
					"slotMovesBackOnlyAfterTheCommitOfItsLastMove", 0, "S20-ONE-OWNER", "S20-ATOMIC"),
			new Mutation("imports on top of leftovers",
					NaiveRule.replace("!this.sweeper.remove(this.slots, command)", "true"),
					"abortedMoveDoesNotReviveADeletedEntry", 0, "S20-ONE-OWNER"),
			new Mutation("sends Commit in the session of the locks",
					NaiveRule.replace("deliver(link.settlements()", "deliver(link.calls()"),
					"waitingLockDoesNotHoldUpTheCommitThatItWaitsFor", 0, "L10-LIVENESS-NO-DEADLOCK"),
			new Mutation("lets requests wait without a limit",
					NaiveRule.replace("now - waiter.arrivedNanos < MIN_WAIT_NANOS", "true"),
					"waitingRequestFreesTheWindowOfItsClient", 0, "L10-LIVENESS-NO-DEADLOCK"),
			new Mutation("lets an old call wait no longer than a new one",
					NaiveRule.replace("2 * (nowNanos - sinceNanos)", "0"), "oldCallKeepsItsPlaceBehindSlowTransactions",
					0, "L10-LIVENESS-SERVED"),
			new Mutation("takes the start of a call from the clock of its coordinator",
					NaiveRule
						.replace("Math.max(0, this.claim.nowNanos() - this.claim.sinceNanos()) + ageNanos()",
								"this.claim.sinceNanos()")
						.and("invocation.timestampNanos() - lock.ageNanos()", "lock.ageNanos()"),
					"transactionKeepsItsPlaceWhateverTheClockOfItsCoordinator", 0, "L10-LIVENESS-SERVED"),
			new Mutation("pauses the moves for a fixed time when a call starves",
					NaiveRule.replace("Math.min(2 * ageNanos, MAX_HOLD_BACK_NANOS)", "STARVING_NANOS"),
					"slowCallWithManyPartitionsGetsItsTurnBetweenMoves", 0, "L10-LIVENESS-SERVED"),
			new Mutation("decides changes of any size",
					NaiveRule.replace("ChangesSize.check(localBytes + remoteBytes());", "")
						.and("if (remoteBytes() > ChangesSize.MAX_BYTES)", "if (false)"),
					"changesThatDoNotFitIntoACommitAreNotDecided", 0, "L10-LIVENESS-SETTLED"),
			new Mutation("lets a request follow its slot", NaiveRule
				.replace("return start(new CommandCall(footprint, payload, timeout, blocking, awaited, false));", """
						CommandCall call = new CommandCall(footprint, payload, timeout, blocking, awaited, false);
						int owner = call.lowestOwner();
						this.scheduler.schedule(timeout.dividedBy(2), () -> {
						if (!call.result.isDone() && call.lowestOwner() != owner) { call.send(); }
						});
						return start(call);"""), "requestDoesNotFollowItsSlot", 0, "S20-ATOMIC"),
			new Mutation("leaves timers behind when their slot moves",
					NaiveRule.replace("(attached != null) ? attached.keysOf", "false ? attached.keysOf"),
					"timerThatFallsDueWhileItsSlotMovesRunsOnceAndHoldsUpNoOther", 1, "L10-LIVENESS-SETTLED"),
			new Mutation("retires with a decision that it has yet to deliver",
					NaiveRule.replace("&& state.tree(ShardState.DECISIONS).size() == 0", ""),
					"drainedGroupRetiresOnlyAfterItsLastCommit", 0, "S20-ATOMIC", "S20-ONE-OWNER"),
			new Mutation("takes a cut while locks and decisions remain",
					NaiveRule.replace("&& tree(LOCKS).size() == 0 && tree(DECISIONS).size() == 0", ""),
					"cutWaitsForTheTransactionThatIsBeingCommitted", 0, "S20-CUT"),
			new Mutation("goes on with transactions during a pause",
					NaiveRule.replace("obstacle == null && tree(PAUSE).size() > 0", "false"),
					"abandonedPauseEndsByItself", 0, "S20-CUT"),
			new Mutation("is restored from any paused state",
					NaiveRule
						.replace("UUID cut = applied.cut();",
								"UUID cut = (applied.pause() != null) ? applied.pause().cut() : null;")
						.and("UUID cut = command.head().cut();", "UUID cut = command.head().pause().cut();"),
					"pausedStateWithALockOrADecisionIsNotRestored", 0, "S20-CUT"),
			new Mutation("lets a timer wait from when it first asks",
					NaiveRule.replace("this.timer.sinceNanos()", "this.invocation.timestampNanos()"),
					"timerGoesBeforeCallsThatArriveAfterItsDueTime", 0, "S20-TIMER"),
			new Mutation("lets later timers overtake one whose fetch has failed", NaiveRule.replace(
					"Timers.this.selector.skipUntilSignal(this.timer, null);",
					"Timers.this.selector.postpone(this.timer, new dev.viewstamped.internal.spi.HandlerRefusal(\"\", "
							+ "dev.viewstamped.CommandRejectedException.Reason.BUSY));"),
					"timerWhoseFetchFailsIsNotOvertakenWithinItsPartition", 0, "S20-TIMER"),
			new Mutation("retains the locks of a command that does not ask again",
					NaiveRule.replace("now - this.unusedSinceNanos > MAX_UNUSED_NANOS", "false"),
					"timerThatIsCancelledWhileItLocksReleasesItsLocks", 0, "L10-LIVENESS-SETTLED"));

	/** The mutations whose stories are in {@link ReleaseStoryTests}. */
	static final List<Mutation> RELEASE_MUTATIONS = List.of(
			new Mutation("imports migrated entries before its own migration",
					NaiveRule.replace("migrated && (own == null || own.completedAt() == null)", "false"),
					"entryThatMovesIsNotMigratedTwice", 0, "S20-PARTITION"),
			new Mutation("imports slots while it is ahead of the others' level",
					NaiveRule.replace("migration.level() > head.listing().commonLevel()", "false"),
					"groupThatJoinsWithALaterReleaseMissesNoMigration", 0, "S20-PARTITION"),
			new Mutation("migrates while a lock of the old release remains",
					NaiveRule.replace("PartitionedMaps.hasLockOfEarlierLevel(view)", "false"),
					"migrationWaitsForATransactionOfTheOldRelease", 0, "S20-PARTITION"),
			new Mutation("shows handlers its own level",
					NaiveRule.replace("return this.work.level();", "return this.invocation.versions().level();"),
					"commandSeesALevelOnlyWhenAllGroupsHaveIt", 0, "S20-LEVEL"),
			new Mutation("ignores the level that a participant knows",
					NaiveRule.replace("scope().viewOf(partition, \"level\", this)", "this"),
					"transactionSeesTheLevelAtWhichAParticipantHasMigrated", 0, "S20-LEVEL"),
			new Mutation("reserves no partition for a job",
					NaiveRule.replace("JobContext.of(context).reserve(job, batch.awaited());", ""),
					"migrationGetsItsTurnAtAPartitionInConstantDemand", 0, "L10-LIVENESS-SETTLED"),
			new Mutation("compares all migrations that it has ever run", NaiveRule.replace(
					"return this.context.obstacleToForeignChanges(head);",
					"""
							return sourceMaps.stream().allMatch((map) -> MapStatus.in(this.sourceStatus::map, map).migrations().keySet()
								.containsAll(MapStatus.in(head::tree, map).migrations().keySet())) ? null : Deferral.busy("");"""),
					"deletedMigrationDoesNotHoldUpADrain", 0, "STORY"),
			new Mutation("grants locks with any command size",
					NaiveRule.replace("this.service.maxCommandBytes() < MIN_COMMAND_BYTES", "false"),
					"groupWithASmallCommandSizeGrantsNoLock", 0, "S20-ATOMIC"),
			new Mutation("grants locks while a map is declared in the wrong form",
					NaiveRule.replace("this.service.maps().findMisdeclared(head::tree)", "null"),
					"groupWithEntriesFromBeforeAMapWasPartitionedGrantsNoLock", 0, "S20-ATOMIC"),
			new Mutation("imports into any map",
					NaiveRule.replace("command.head().hasGlobalEntries(tree.map())", "false"),
					"partitionsDoNotMoveIntoAGlobalMapOfTheSameName", 0, "S20-PARTITION", "NO-HANDLER-FAILURE"),
			new Mutation("lets a timer wait for the global state",
					NaiveRule.replace("deferral == null || deferral.kind() != Deferral.Kind.NEEDS_GROUP_ZERO", "true"),
					"timerWhoseHandlerNowUsesTheGlobalStateHoldsUpNoOther", 0, "L10-LIVENESS-SETTLED"),
			new Mutation("lets an imported timer wait for its handler",
					NaiveRule.replace("this.waiting.remove(id); skip(key,", "skip(key,"),
					"timerThatMovesWithoutAHandlerHoldsUpNoOther", 0, "L10-LIVENESS-SETTLED"));

	/** The mutations whose stories are in {@link ExpiryStoryTests}. */
	static final List<Mutation> EXPIRY_MUTATIONS = List.of(
			new Mutation("judges the entries of a participant by its own clock",
					NaiveRule.replace("excerpt::map), this.grant.timeNanos());", "excerpt::map), local.timeNanos());"),
					"clockOfTheCoordinatorExpiresNothingInAnotherGroup", 1, ExpiryHistory.NAME),
			new Mutation("imports expiry times as they are",
					NaiveRule.replace("tree.hasExpiryTimes() ? ExpiryTimes.afterMove(",
							"false ? ExpiryTimes.afterMove("),
					"expiredEntryStaysExpiredInAGroupWhoseClockIsBehind", 1, ExpiryHistory.NAME),
			new Mutation("lets entries expire while they are locked",
					NaiveRule.replace("&& timeNanos <= this.lockedAtNanos.applyAsLong(key)", ""),
					"queryThatPrecedesALockSeesNoLaterExpiry", 1, ExpiryHistory.NAME),
			new Mutation("serves linearizable reads at the time of the last entry",
					NaiveRule.replace("return this.stateMachine.nextExpiryNanos() <= timeNanos;", "return false;"),
					"linearizableQueryAtAPrimaryWithoutBackupsSeesAnExpiry", 0, "Expecting empty"));

	/** The mutations whose stories are in {@link LimitStoryTests}. */
	static final List<Mutation> LIMIT_MUTATIONS = List.of(
			new Mutation("checks only the quota that a participant had at the lock",
					NaiveRule.replace("reserved &= remote.takeRoom(growth);", ""),
					"concurrentTransactionsFillAParticipantAsFarAsOneAtATime", 0, "S20-QUOTA"),
			new Mutation("gives reserved room to its own commands",
					NaiveRule.replace("Reservations.addedTo(this.speculative)", "this.speculative.size()"),
					"roomForADecidedTransactionOutlastsTheParticipantsPrimary", 0,
					"Expecting code to raise a throwable"),
			new Mutation("keeps any number of decisions", NaiveRule.replace("&& this.followsDecisions", "&& false"),
					"decisionsNeitherOverfillTheirCoordinatorNorMakeItRefuseCalls", 0, "S20-QUOTA"));

	/** The mutations whose stories are in {@link ContentionStoryTests}. */
	static final List<Mutation> CONTENTION_MUTATIONS = List.of(
			new Mutation("hides the changes of earlier commands under a lock",
					NaiveRule.replace("this.changes = decided.addedTo(this.changes);", ""),
					"callsThatWaitForTheSamePartitionShareItsLock", 1, "S20-EVENTS"),
			new Mutation("lets a request give up while its queue advances",
					NaiveRule.replace("advances ? MAX_WAIT_NANOS", "false ? MAX_WAIT_NANOS"),
					"requestKeepsWaitingWhileItsQueueAdvances", 0, "L10-LIVENESS-SERVED"),
			new Mutation("applies Commits in any order", NaiveRule.replace("commit.sequence() != applied", "false"),
					"commitsOfASharedLockAreAppliedInTheirOrder", 0, "S20-ATOMIC"),
			new Mutation("lets Release overtake a Commit",
					NaiveRule.replace("command.head().commits(release.attempt()) < release.commits()", "false"),
					"sharedLockIsReleasedOnlyAfterItsCommits", 0, "S20-ATOMIC"),
			new Mutation("answers Resolve from the first decision alone",
					NaiveRule.replace("decisionKey(attempt, participant + 1, 0)",
							"decisionKey(attempt, participant, 1)"),
					"sharedLockOutlastsItsCoordinatorsPrimaryUntilTheLastCommit", 0, "S20-ATOMIC"),
			new Mutation("shares a lock whatever the status of a map",
					NaiveRule.replace("shareable &= remote.decided();", "remote.decided();"),
					"commandThatFollowsTheFirstEntryOfAMapFindsItsIndex", 0, "L10-LIVENESS-SERVED"),
			new Mutation("shares a lock for any time",
					NaiveRule.replace("now - this.firstTurnNanos > MAX_SHARED_NANOS", "false"),
					"lockIsSharedOnlyForAShortTime", 0, "L10-LIVENESS-SERVED"),
			new Mutation("gives each command all the room of a lock",
					NaiveRule.replace("this.room = this.room.minus(QuotaReservation.takenBy(growth));", ""),
					"commandsThatShareALockShareItsRoom", 0, "S20-QUOTA"),
			new Mutation("adds the room that a command frees to that of its lock",
					NaiveRule.replace("minus(QuotaReservation.takenBy(growth))", "minus(growth)"),
					"roomThatACommandFreesIsNotReservedForTheNext", 0, "S20-QUOTA"));

	@ParameterizedTest
	@FieldSource("MUTATIONS")
	@Tag("mutation")
	void mutationIsCaughtByItsStory(Mutation mutation) {
		mutation.rule().isCaughtBy(GroupsStoryTests.class, mutation.story(), mutation.checks());
	}

	@ParameterizedTest
	@FieldSource("RELEASE_MUTATIONS")
	@Tag("mutation")
	void mutationIsCaughtByItsReleaseStory(Mutation mutation) {
		mutation.rule().isCaughtBy(ReleaseStoryTests.class, mutation.story(), mutation.checks());
	}

	@ParameterizedTest
	@FieldSource("EXPIRY_MUTATIONS")
	@Tag("mutation")
	void mutationIsCaughtByItsExpiryStory(Mutation mutation) {
		mutation.rule().isCaughtBy(ExpiryStoryTests.class, mutation.story(), mutation.checks());
	}

	@ParameterizedTest
	@FieldSource("LIMIT_MUTATIONS")
	@Tag("mutation")
	void mutationIsCaughtByItsLimitStory(Mutation mutation) {
		mutation.rule().isCaughtBy(LimitStoryTests.class, mutation.story(), mutation.checks());
	}

	@ParameterizedTest
	@FieldSource("CONTENTION_MUTATIONS")
	@Tag("mutation")
	void mutationIsCaughtByItsContentionStory(Mutation mutation) {
		mutation.rule().isCaughtBy(ContentionStoryTests.class, mutation.story(), mutation.checks());
	}

	@ParameterizedTest
	@MethodSource("reachedByRandomRuns")
	@EnabledIfSystemProperty(named = "seeds", matches = ".+")
	@Tag("mutation")
	void mutationIsFoundByRandomRuns(Mutation mutation) {
		System.out.printf("A group that %s: %s%n", mutation,
				mutation.rule().isFoundBySeeds(GroupsRun.class, mutation.firstSeed(), SEEDS, mutation.checks()));
	}

	static Stream<Mutation> reachedByRandomRuns() {
		return Stream.of(MUTATIONS, EXPIRY_MUTATIONS, CONTENTION_MUTATIONS)
			.flatMap(List::stream)
			.filter((mutation) -> mutation.firstSeed() > 0);
	}

	/**
	 * A mutation, and the checks of which one must be the first to fail.
	 *
	 * @param story the test method that has its schedule
	 * @param firstSeed the seed from which random runs find it, or 0 if only the story is
	 * expected to
	 */
	record Mutation(String description, NaiveRule rule, String story, long firstSeed, String... checks) {

		@Override
		public String toString() {
			return this.description;
		}

	}

}
