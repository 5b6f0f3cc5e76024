package dev.viewstamped.simulator.groups;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.CommandResult;
import dev.viewstamped.Thoroughness;
import dev.viewstamped.VrOperations;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.groups.Blobs.Pay;
import dev.viewstamped.simulator.groups.Blobs.PutBlob;
import dev.viewstamped.simulator.groups.Blobs.SchedulePay;
import dev.viewstamped.simulator.groups.GroupsStory.Hold;
import dev.viewstamped.simulator.groups.Ledger.Access;
import dev.viewstamped.simulator.groups.Ledger.Ending;
import dev.viewstamped.simulator.groups.Ledger.Update;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.viewstamped.simulator.groups.GroupsStory.LARGE;
import static dev.viewstamped.simulator.groups.GroupsStory.V;
import static dev.viewstamped.simulator.groups.GroupsStory.X;
import static dev.viewstamped.simulator.groups.GroupsStory.Y;
import static dev.viewstamped.simulator.groups.GroupsStory.Z;
import static dev.viewstamped.simulator.groups.GroupsStory.tell;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Schedules in which many commands of group 0 need the same partition of group 1.
 * {@link GroupsMutationTests} runs the stories with simpler rules.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class ContentionStoryTests {

	private static final String LOCK = "vr.group.lock";

	private static final String COMMIT = "vr.group.commit";

	private static final List<Integer> SINGLE = List.of(1, 1);

	/**
	 * Each call needs its own entry and a Commit, but no Lock.
	 */
	@Test
	void callsThatWaitForTheSamePartitionShareItsLock() {
		List<String> payers = GroupsStory.keysOf(0, 100);
		GroupsStory.tellSlowly(SINGLE, 2, payers, (story) -> {
			for (String payee : List.of(Y, LARGE)) {
				prepare(story, payee);
				LongSupplier entries = countEntries(story);
				together(story, payee,
						payers.stream()
							.<Supplier<Future<?>>>map((payer) -> () -> readAndWrite(story, payer, payee))
							.toList())
					.forEach(story::await);
				story.until(() -> !story.committed().isLocked(payee));
				assertThat(entries.getAsLong()).isLessThan(payers.size() * 5L / 2);
			}
		});
	}

	/**
	 * The calls cannot share a lock, because each needs a further partition of group 1.
	 */
	@Test
	void requestKeepsWaitingWhileItsQueueAdvances() {
		List<String> others = GroupsStory.keysOf(1, 60);
		GroupsStory.tellSlowly(SINGLE, 2, others, (story) -> {
			prepare(story, Y);
			story.delay(10, (packet) -> GroupsStory.requestOf(packet, COMMIT) != null);
			LongSupplier entries = countEntries(story);
			others.stream().map((other) -> story.write(X, Y, other)).toList().forEach(story::await);
			InvariantViolation.check(entries.getAsLong() < others.size() * 7L / 2, "L10-LIVENESS-SERVED",
					"calls start again");
		});
	}

	@Test
	void commitsOfASharedLockAreAppliedInTheirOrder() {
		tell(SINGLE, 2, (story) -> {
			prepare(story, Y);
			story.holdNext(COMMIT);
			together(story, Y, List.of(() -> story.write(X, Y), () -> story.write(V, Y))).forEach(story::await);
			story.runFor(20);
		});
	}

	@Test
	void sharedLockIsReleasedOnlyAfterItsCommits() {
		tell(SINGLE, 2, (story) -> {
			prepare(story, Y);
			story.holdAll(COMMIT);
			together(story, Y, List.of(() -> story.write(X, Y), () -> story.update(story.client(), 1, V, Y)))
				.forEach(story::await);
			story.runFor(20);
		});
	}

	/**
	 * The new primary finds only the second of two decisions.
	 */
	@Test
	void sharedLockOutlastsItsCoordinatorsPrimaryUntilTheLastCommit() {
		tell(List.of(3, 1), 2, (story) -> {
			prepare(story, Y);
			Hold first = story.holdNext(COMMIT);
			Hold later = story.holdAll(COMMIT);
			together(story, Y, List.of(() -> story.write(X, Y), () -> story.write(V, Y))).forEach(story::await);
			first.release();
			story.until(() -> story.committed().group(0).size(ShardTrees.DECISIONS) == 1);
			story.transferLeadership(0);
			story.runFor(600);
			later.release();
		});
	}

	/**
	 * The first entry of a map changes the status of its index, which no lock covers.
	 */
	@Test
	void commandThatFollowsTheFirstEntryOfAMapFindsItsIndex() {
		tell(SINGLE, 2, (story) -> together(story, Y, List.of(() -> story.write(X, Y), () -> readAndWrite(story, V, Y)))
			.forEach(story::await));
	}

	/**
	 * Two of three commands are late, because they wait for a partition of their own
	 * group.
	 */
	@Test
	void lockIsSharedOnlyForAShortTime() {
		tell(SINGLE, 2, (story) -> {
			prepare(story, Y);
			Hold commit = story.holdNext(COMMIT);
			story.await(story.primary(1).application().submitLocally(new Update(List.of(V, Z), story.plan(2, V, Z))));
			commit.await();
			List<Future<?>> calls = together(story, Y,
					List.of(() -> story.write(X, Y), () -> story.write(V, Y), () -> story.write(V, Y)));
			story.await(calls.get(0));
			story.runFor(60);
			Hold next = story.holdAll(LOCK);
			commit.release();
			story.runFor(20);
			InvariantViolation.check(!story.committed().isLocked(Y) && !calls.stream().allMatch(Future::isDone),
					"L10-LIVENESS-SERVED", "slow commands keep their lock from all others");
			next.release();
			calls.forEach(story::await);
		});
	}

	@Test
	void commandsThatShareALockShareItsRoom() {
		List<String> keys = Stream.concat(GroupsStory.keysOf(1, 14).stream(), Stream.of(X)).toList();
		GroupsStory.tellWithQuota(SINGLE, 2, 1, 625_000, (story) -> {
			List<CompletableFuture<?>> calls = new ArrayList<>();
			for (String first : keys.subList(0, 14)) {
				calls.add(story.client()
					.operations()
					.submit(new PutBlob(Stream.concat(Stream.of(first), keys.stream()).distinct().toList(), "a",
							50_000)));
			}
			story.until(() -> calls.stream().allMatch(Future::isDone));
			// The participant applies the last commands after their callers have a reply
			story.runFor(100);
			assertThat(calls).filteredOn(CompletableFuture::isCompletedExceptionally).hasSize(4);
		});
	}

	/**
	 * The first command shrinks a value, and the second lets it grow again. In between,
	 * the participant's own commands may take the room.
	 */
	@Test
	void roomThatACommandFreesIsNotReservedForTheNext() {
		GroupsStory.tellWithQuota(SINGLE, 2, 1, 1_075_000, (story) -> {
			story.await(put(story, 650_000, Y));
			Hold first = story.holdNext(COMMIT);
			Hold later = story.holdAll(COMMIT);
			List<Future<?>> calls = together(story, Y,
					List.of(() -> put(story, 400_000, Y, X), () -> put(story, 640_000, Y, V)));
			story.await(calls.get(0));
			first.release();
			story.runFor(20);
			Future<?> local = put(story, 500_000, Z);
			story.runFor(20);
			later.release();
			story.until(() -> local.isDone() && calls.get(1).isDone());
		});
	}

	/**
	 * A timer needs a trigger to ask for its lock and one to run, a Commit, and at most
	 * one Lock.
	 * @param owners the number of partitions that the timers belong to
	 */
	@ParameterizedTest
	@ValueSource(ints = { 1, 3000 })
	void timersThatContendForAPartitionWaitWithoutRepeatedWorkAndLetACallThrough(int owners) {
		int count = Thoroughness.isThorough() ? 3000 : 300;
		List<String> keys = GroupsStory.keysOf(0, owners);
		GroupsStory.tellSlowly(SINGLE, 2, List.of(), (story) -> {
			VrOperations vr = story.client().operations();
			Hold trigger = story.holdAll("vr.timer.run");
			IntStream.range(0, count).forEach((i) -> story.await(vr.submit(new SchedulePay(keys.get(i % owners), Y))));
			LongSupplier entries = countEntries(story);
			trigger.release();
			awaitPendingTimers(story, count - 20);
			CompletableFuture<CommandResult<Integer>> call = vr.submit(new Pay(X, Y));
			story.await(call);
			assertThat(call.join().value()).isLessThan(50);
			IntStream.range(0, count).forEach((i) -> awaitPendingTimers(story, count - 1 - i));
			assertThat(entries.getAsLong()).isLessThanOrEqualTo(6L * count);
			CompletableFuture<CommandResult<Integer>> last = vr.submit(new Pay(X, Y));
			story.await(last);
			assertThat(last.join().value()).isEqualTo(count + 2);
		});
	}

	private static void awaitPendingTimers(GroupsStory story, int count) {
		story.until(() -> story.committed().group(0).size("vr.timers") <= count);
	}

	/**
	 * Let both groups build their index.
	 */
	private static void prepare(GroupsStory story, String key) {
		story.await(story.write(X, key));
		story.runFor(100);
	}

	/**
	 * Make calls while a query is locking their partition, so that they wait together, in
	 * the given order.
	 */
	private static List<Future<?>> together(GroupsStory story, String key, List<Supplier<Future<?>>> calls) {
		Hold lock = story.holdNext(LOCK);
		story.look(X, key);
		lock.await();
		List<Future<?>> waiting = new ArrayList<>();
		for (Supplier<Future<?>> call : calls) {
			waiting.add(call.get());
			story.runFor(2);
		}
		lock.release();
		return waiting;
	}

	private static Future<?> put(GroupsStory story, int length, String... keys) {
		return story.client().operations().submit(new PutBlob(List.of(keys), "a", length));
	}

	private static Future<?> readAndWrite(GroupsStory story, String... keys) {
		return story.calls()
			.update(story.client(), List.of(keys),
					story.calls().plan(List.of(keys), keys.length, Access.NONE, true, Ending.RETURN));
	}

	/**
	 * Count the entries of both groups from now on, apart from those that remove the
	 * ledger's expired notes.
	 */
	private static LongSupplier countEntries(GroupsStory story) {
		LongSupplier all = () -> story.committed().opNumber(0) + story.committed().opNumber(1);
		AtomicLong ignored = new AtomicLong(all.getAsLong());
		story.deployment().onAppended((primary, command) -> ignored.addAndGet(command.equals("vr.maps.batch") ? 1 : 0));
		return () -> all.getAsLong() - ignored.get();
	}

}
