package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import dev.viewstamped.CommandResult;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.MapStatus.MigrationStatus;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.groups.Calls.Timer;
import dev.viewstamped.simulator.groups.GroupsStory.Hold;
import dev.viewstamped.simulator.groups.Ledger.Plan;
import dev.viewstamped.simulator.groups.Ledger.Update;
import dev.viewstamped.simulator.groups.Prices.AskLevel;
import dev.viewstamped.simulator.groups.Prices.GetPrice;
import dev.viewstamped.simulator.groups.Prices.SchedulePrice;
import dev.viewstamped.simulator.groups.Prices.SetPrice;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import static dev.viewstamped.simulator.groups.GroupsStory.X;
import static dev.viewstamped.simulator.groups.GroupsStory.Y;
import static dev.viewstamped.simulator.groups.GroupsStory.tellDurable;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Schedules in which releases change while transactions commit and slots move. Group 0
 * owns {@code X}, and group 1 owns {@code Y} once it has joined.
 * {@link GroupsMutationTests} runs each story with a simpler rule.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class ReleaseStoryTests {

	private static final String COMMIT = "vr.group.commit";

	private static final List<Integer> SINGLE = List.of(1, 1);

	@Test
	void entryThatMovesIsNotMigratedTwice() {
		tellDurable(SINGLE, 2, (story) -> {
			story.deploy(1, Prices.PARTITIONED);
			story.await(set(story, "1", Y));
			Hold batches = holdBatches(story, 0);
			deployEverywhere(story, Prices.MIGRATING);
			story.until(() -> hasMigrated(story, 1));
			story.operator().drain(story.group(1));
			story.runFor(100);
			batches.release();
			story.until(() -> story.committed().ownerOf(Y).number() == 0);
			checkMigratedOnce(story);
		});
	}

	@Test
	void groupThatJoinsWithALaterReleaseMissesNoMigration() {
		tellDurable(SINGLE, 1, (story) -> {
			story.deploy(0, Prices.PARTITIONED);
			Hold registration = story.holdAll("vr.group.register");
			story.deploy(1, Prices.MIGRATING);
			story.until(() -> hasMigrated(story, 1));
			registration.release();
			story.until(() -> story.committed().group(1).directory() != null);
			story.runFor(100);
			story.await(set(story, "1", X, Y));
			story.deploy(0, Prices.MIGRATING);
			story.until(() -> story.committed().ownerOf(Y).number() == 1);
			checkMigratedOnce(story);
		});
	}

	@Test
	void migrationWaitsForATransactionOfTheOldRelease() {
		tellDurable(SINGLE, 2, (story) -> {
			story.deploy(0, Prices.PARTITIONED);
			Hold commit = story.holdAll(COMMIT);
			story.await(set(story, "1", X, Y));
			deployEverywhere(story, Prices.MIGRATING);
			Hold batches = holdBatches(story, 1);
			runBatch(story, batches);
			batches.release();
			commit.release();
			checkMigratedOnce(story);
		});
	}

	/**
	 * The new form could reach the other group in a transaction or a move.
	 */
	@Test
	void commandSeesALevelOnlyWhenAllGroupsHaveIt() {
		tellDurable(SINGLE, 2, (story) -> {
			story.deploy(1, Prices.PARTITIONED);
			story.deploy(0, Prices.MIGRATING);
			story.runFor(100);
			checkLevel(story, 0, X, Y);
			checkLevel(story, 0, X);
			story.deploy(1, Prices.MIGRATING);
			story.until(() -> hasMigrated(story, 0));
			checkLevel(story, 1, X);
		});
	}

	@Test
	void transactionSeesTheLevelAtWhichAParticipantHasMigrated() {
		tellDurable(List.of(1, 1, 1), 3, (story) -> {
			deployEverywhere(story, Prices.MIGRATING);
			story.runFor(200);
			story.hold((packet) -> packet.to() == 10 && GroupsStory.requestOf(packet, "vr.group.store") != null);
			story.deploy(2, Prices.MIGRATING);
			story.until(() -> hasMigrated(story, 2));
			checkLevel(story, 0, Y);
			checkLevel(story, 1, Y, GroupsStory.M);
		});
	}

	@Test
	void migrationOfTheGlobalStateWaitsForAllGroups() {
		tellDurable(SINGLE, 2, (story) -> {
			story.deploy(0, Prices.GLOBAL_MIGRATING);
			story.runFor(500);
			InvariantViolation.check(!hasMigrated(story, 0), "S20-LEVEL", "group 1 cannot read what has been migrated");
			story.deploy(1, Prices.GLOBAL_MIGRATING);
			story.until(() -> hasMigrated(story, 0));
		});
	}

	@Test
	void migrationGetsItsTurnAtAPartitionInConstantDemand() {
		tellDurable(SINGLE, 2, (story) -> {
			story.deploy(1, Prices.PARTITIONED);
			story.await(set(story, "1", Y));
			Hold batches = holdBatches(story, 1);
			deployEverywhere(story, Prices.MIGRATING);
			batches.await();
			Hold commit = story.holdNext(COMMIT);
			story.await(story.write(X, Y));
			runBatch(story, batches);
			story.write(X, Y);
			story.runFor(5);
			story.holdAll(COMMIT);
			commit.release();
			story.runFor(5);
			runBatch(story, batches);
			InvariantViolation.check(hasMigrated(story, 1), Settlement.NAME,
					"a later call has overtaken the migration");
		});
	}

	@Test
	void deletedMigrationDoesNotHoldUpADrain() {
		tellDurable(SINGLE, 1, (story) -> {
			story.deploy(0, Prices.MIGRATING);
			story.until(() -> hasMigrated(story, 0));
			story.await(set(story, "1", Y));
			deployEverywhere(story, Prices.MIGRATION_DELETED);
			story.until(() -> story.committed().ownerOf(Y).number() == 1);
			story.operator().drain(story.group(1));
			story.until(() -> story.committed().ownerOf(Y).number() == 0);
		});
	}

	@Test
	void groupWithASmallCommandSizeGrantsNoLock() {
		tellDurable(SINGLE, 2, (story) -> {
			story.deploy(1, new Release(0, 64 * 1024, Release.LEDGER_ONLY.beans()));
			Plan plan = story.plan(2, X, Y);
			Future<?> call = story.calls().update(story.client(), List.of(X, Y), plan);
			story.until(call::isDone);
			checkNoEffect(story, plan);
			assertThatThrownBy(call::get).hasMessageContaining("vr.limits.command-size is below 1MB in group 1");
			story.deploy(1, Release.LEDGER_ONLY);
		});
	}

	@Test
	void groupWithEntriesFromBeforeAMapWasPartitionedGrantsNoLock() {
		tellDurable(SINGLE, 2, (story) -> {
			story.deploy(0, Prices.GLOBAL);
			story.await(set(story, "1", X));
			story.deploy(0, Prices.PARTITIONED);
			story.runFor(100);
			Plan plan = story.plan(2, X, Y);
			story.until(story.primary(1).application().submitLocally(new Update(List.of(X, Y), plan))::isDone);
			checkNoEffect(story, plan);
			story.deploy(0, Prices.GLOBAL);
			story.await(story.primary(1).application().submitLocally(new Update(List.of(X, Y), story.plan(2, X, Y))));
		});
	}

	/**
	 * The release with the partitioned map works in group 1, and is then rolled back.
	 */
	@Test
	void partitionsDoNotMoveIntoAGlobalMapOfTheSameName() {
		tellDurable(SINGLE, 2, (story) -> {
			story.deploy(0, Prices.GLOBAL);
			story.await(set(story, "1", X));
			story.deploy(1, Prices.PARTITIONED);
			story.await(set(story, "1", Y));
			story.deploy(1, Prices.GLOBAL);
			story.operator().drain(story.group(1));
			story.runFor(300);
			InvariantViolation.check(story.committed().ownerOf(Y).number() == 1, "S20-PARTITION",
					"a partition has moved into the global state");
			story.await(set(story, null, X));
			story.until(() -> story.committed().ownerOf(Y).number() == 0);
		});
	}

	@Test
	void timerWhoseHandlerNowUsesTheGlobalStateHoldsUpNoOther() {
		tellDurable(SINGLE, 2, (story) -> {
			story.deploy(1, Prices.PARTITIONED);
			story.await(story.client().operations().submit(new SchedulePrice(Y, 50)));
			story.deploy(1, Prices.GLOBAL);
			checkLaterTimerRuns(story);
		});
	}

	@Test
	void timerThatMovesWithoutAHandlerHoldsUpNoOther() {
		tellDurable(SINGLE, 1, (story) -> {
			story.deploy(0, Prices.PARTITIONED);
			story.await(story.client().operations().submit(new SchedulePrice(Y, 50)));
			story.deploy(0, Release.LEDGER_ONLY);
			Hold decision = story.hold((packet) -> story.committed().group(1).size("vr.timers") > 0
					&& GroupsStory.requestOf(packet, "vr.group.advance") != null);
			story.group(1).start();
			decision.await();
			story.runFor(300);
			decision.release();
			checkLaterTimerRuns(story);
		});
	}

	private static void deployEverywhere(GroupsStory story, Release release) {
		story.deploy(0, release);
		story.deploy(1, release);
	}

	private static Future<?> set(GroupsStory story, @Nullable String price, String... keys) {
		return story.client().operations().submit(new SetPrice(List.of(keys), price));
	}

	private static void checkLevel(GroupsStory story, int expected, String... keys) {
		CompletableFuture<CommandResult<Integer>> call = story.client()
			.operations()
			.submit(new AskLevel(List.of(keys)));
		story.await(call);
		InvariantViolation.check(call.join().value() == expected, "S20-LEVEL", "a command on %s sees level %d",
				List.of(keys), call.join().value());
	}

	private static Hold holdBatches(GroupsStory story, int group) {
		return story
			.hold((packet) -> packet.from() == 10 * group && GroupsStory.requestOf(packet, "vr.maps.batch") != null);
	}

	/**
	 * Let the client send the batch of group 1 that is being held.
	 */
	private static void runBatch(GroupsStory story, Hold batches) {
		byte[] batch = ((Request) batches.await()).payload();
		Application client = story.client();
		story.await(client.links().to(client.topology().groups().get(1)).calls().submit(batch, Duration.ofSeconds(1)));
	}

	private static boolean hasMigrated(GroupsStory story, int group) {
		MigrationStatus status = MapStatus.in(story.committed().group(group).snapshot()::map, Prices.MAP)
			.migrations()
			.get(Prices.MIGRATION);
		return status != null && status.completedAt() != null;
	}

	private static void checkMigratedOnce(GroupsStory story) {
		story.until(() -> hasMigrated(story, 0) && hasMigrated(story, 1) && !story.committed().isLocked(Y));
		CompletableFuture<QueryResult<String>> query = story.client()
			.operations()
			.submitQuery(new GetPrice(Y), ReadOptions.linearizable());
		story.await(query);
		String price = Objects.requireNonNull(query.join().value());
		InvariantViolation.check(price.equals("1+"), "S20-PARTITION", "the migration has turned 1 into %s", price);
	}

	private static void checkNoEffect(GroupsStory story, Plan plan) {
		InvariantViolation.check(!story.committed().hasTakenEffect(plan.token()), "S20-ATOMIC",
				"a group has granted a lock whose changes it may be unable to apply");
	}

	/**
	 * Check that a timer overtakes the scheduled price, and then let that run too.
	 */
	private static void checkLaterTimerRuns(GroupsStory story) {
		Timer later = story.schedule(50, Y);
		story.deployment()
			.runUntil(Settlement.NAME, Duration.ofSeconds(2),
					() -> story.committed().hasTakenEffect(later.token()) ? null : later + " has not run");
		story.deploy(1, Prices.PARTITIONED);
	}

}
