package dev.viewstamped.simulator.groups;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.shard.model.ShardDescription;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.groups.Blobs.EchoBlob;
import dev.viewstamped.simulator.groups.Blobs.ExtendBlob;
import dev.viewstamped.simulator.groups.Blobs.JoinBlobs;
import dev.viewstamped.simulator.groups.Blobs.ListBlobs;
import dev.viewstamped.simulator.groups.Blobs.PutBlob;
import dev.viewstamped.simulator.groups.GroupsStory.Hold;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import static dev.viewstamped.simulator.groups.GroupsStory.V;
import static dev.viewstamped.simulator.groups.GroupsStory.X;
import static dev.viewstamped.simulator.groups.GroupsStory.Y;
import static dev.viewstamped.simulator.groups.GroupsStory.Z;
import static dev.viewstamped.simulator.groups.GroupsStory.tell;
import static dev.viewstamped.simulator.groups.GroupsStory.tellWithQuota;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Stories of the quota and of the limits on sizes, which must hold wherever the keys are
 * and however many calls overlap.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class LimitStoryTests {

	private static final List<Integer> SINGLE = List.of(1, 1);

	private static final String COMMIT = "vr.group.commit";

	private static final int BLOB = 50_000;

	/** Has room for ten blobs, and for what a group stores about its slots. */
	private static final long QUOTA = 10 * BLOB + 125_000;

	@Test
	void concurrentTransactionsFillAParticipantAsFarAsOneAtATime() {
		tellWithQuota(SINGLE, 2, 1, QUOTA, (story) -> {
			Hold commits = story.holdAll(COMMIT);
			List<CompletableFuture<?>> calls = GroupsStory.keysOf(1, 20)
				.stream()
				.<CompletableFuture<?>>map((key) -> put(story, BLOB, key, X))
				.toList();
			story.runFor(200);
			commits.release();
			story.until(() -> calls.stream().allMatch(Future::isDone));
			story.runFor(100);
			assertThat(calls).filteredOn(CompletableFuture::isCompletedExceptionally)
				.hasSize(10)
				.allSatisfy(LimitStoryTests::assertFull);
		});
	}

	@Test
	void roomForADecidedTransactionOutlastsTheParticipantsPrimary() {
		tellWithQuota(List.of(1, 3), 2, 1, QUOTA, (story) -> {
			Hold commit = story.holdAll(COMMIT);
			story.await(put(story, 6 * BLOB, Y, X));
			story.transferLeadership(1);
			CompletableFuture<?> local = put(story, 6 * BLOB, Z);
			story.runFor(200);
			commit.release();
			story.until(local::isDone);
			story.runFor(100);
			assertFull(local);
		});
	}

	@Test
	void callWaitsForRoomThatAnAbortedTransactionGivesBack() {
		tellWithQuota(SINGLE, 2, 1, QUOTA, (story) -> {
			Hold release = story.holdAll("vr.group.release");
			story.await(story.look(X, Y));
			CompletableFuture<?> local = put(story, 10 * BLOB, Z);
			story.runFor(100);
			release.release();
			story.await(local);
		});
	}

	@Test
	void decisionsNeitherOverfillTheirCoordinatorNorMakeItRefuseCalls() {
		tellWithQuota(SINGLE, 2, 0, QUOTA, (story) -> {
			Hold commits = story.holdAll(COMMIT);
			List<Future<?>> calls = new ArrayList<>();
			GroupsStory.keysOf(1, 20).forEach((key) -> calls.add(put(story, BLOB, key, X)));
			story.runFor(200);
			calls.add(put(story, BLOB, V));
			story.runFor(20);
			long bytes = story.committed().group(0).sizeBytes((tree) -> true);
			InvariantViolation.check(bytes < QUOTA + 256 * 1024, "S20-QUOTA", "group 0 has %d bytes", bytes);
			commits.release();
			calls.forEach(story::await);
		});
	}

	@Test
	void transactionReplacesAValueInAFullGroup() {
		tellWithQuota(SINGLE, 2, 1, QUOTA, (story) -> {
			story.await(put(story, 10 * BLOB, Y));
			story.await(story.client().operations().submit(new PutBlob(List.of(Y, X), "b", 10 * BLOB)));
		});
	}

	@Test
	void rememberedCallsTakeTheirShareOfTheQuotaOfTheGroupThatStoresThem() {
		tellWithQuota(SINGLE, 2, 1, QUOTA, (story) -> {
			story.await(story.client().operations().submit(new EchoBlob("first", List.of(Y, X), 3 * BLOB)));
			assertFails(story, story.client().operations().submit(new EchoBlob("second", List.of(Y, X), 1)),
					"New idempotency keys are refused");
		});
	}

	@Test
	void limitOnChangesDoesNotDependOnTheGroupOfAKey() {
		tell(SINGLE, 2, (story) -> {
			for (String key : List.of(V, Y)) {
				story.await(put(story, 600_000, key));
				story.await(story.client().operations().submit(new ExtendBlob(List.of(key, X))));
				story.await(put(story, 800_000, key));
				assertFails(story, story.client().operations().submit(new ExtendBlob(List.of(key, X))),
						"the limit for a command with several partitions");
				// This changes nothing, although the coordinator has not read the value
				story.await(put(story, 800_000, key, X));
			}
		});
	}

	@Test
	void largeCommandOnOnePartitionIsSentOnToItsOwner() {
		tell(SINGLE, 2, (story) -> {
			CompletableFuture<?> call = story.primary(0)
				.application()
				.submitLocally(new PutBlob(List.of(Y), "a", 800_000));
			story.await(call);
			assertThat(call.join()).isInstanceOfSatisfying(Deferral.class,
					(deferral) -> assertThat(deferral.kind()).isEqualTo(Deferral.Kind.MOVED));
		});
	}

	@Test
	void limitOnTheResultOfAQueryDoesNotDependOnTheGroupOfAKey() {
		tell(SINGLE, 2, (story) -> {
			List.of(X, V, Y).forEach((key) -> story.await(put(story, 600_000, key)));
			for (String key : List.of(Y, V)) {
				assertFails(story,
						story.client()
							.operations()
							.submitQuery(new JoinBlobs(List.of(X, key)), ReadOptions.linearizable()),
						"vr.limits.command-size");
			}
		});
	}

	@Test
	void pagesAreBoundedAndCoverEachPartitionOnceWhileSlotsMove() {
		tell(SINGLE, 1, (story) -> {
			List<String> keys = Stream.of(0, 1).flatMap((group) -> GroupsStory.keysOf(group, 12).stream()).toList();
			keys.forEach((key) -> story.await(put(story, 300_000, key)));
			story.delay(40, (packet) -> packet.from() == Deployment.CLIENT_NODE);
			story.group(1).start();
			story.until(() -> story.committed().group(1).size(Blobs.MAP) > 0);
			CompletableFuture<List<List<String>>> pages = story.client().queryAllInPages(new ListBlobs());
			long movedBefore = story.committed().group(1).size(Blobs.MAP);
			story.await(pages);
			assertThat(story.committed().group(1).size(Blobs.MAP)).isGreaterThan(movedBefore + 3);
			assertThat(pages.join()).allSatisfy((page) -> assertThat(page).hasSizeLessThan(4));
			assertThat(pages.join().stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(keys);
		});
	}

	@Test
	void everyReplicaNamesTheQuotaThatHasStalledAMove() {
		tellWithQuota(List.of(1, 3), 1, 1, QUOTA, (story) -> {
			story.await(put(story, 13 * BLOB, Y));
			story.group(1).start();
			story.runFor(2000);
			for (SimulatedMember member : story.group(1).members()) {
				assertThat(obstacleAt(story, member)).contains("the state of group 1 is full");
			}
			story.await(put(story, BLOB, Y));
			story.until(() -> story.committed().ownerOf(Y).number() == 1);
			assertThat(obstacleAt(story, story.primary(1))).isNull();
		});
	}

	private static @Nullable String obstacleAt(GroupsStory story, SimulatedMember member) {
		CompletableFuture<ShardDescription> description = member.application().topology().describe(null);
		story.await(description);
		return description.join().obstacle();
	}

	private static CompletableFuture<?> put(GroupsStory story, int length, String... keys) {
		return story.client().operations().submit(new PutBlob(List.of(keys), "a", length));
	}

	private static void assertFails(GroupsStory story, Future<?> call, String message) {
		story.until(call::isDone);
		assertThatThrownBy(call::get).hasMessageContaining(message);
	}

	private static void assertFull(Future<?> call) {
		assertThatThrownBy(call::get).cause()
			.isInstanceOfSatisfying(CommandRejectedException.class,
					(ex) -> assertThat(ex.getReason()).isEqualTo(CommandRejectedException.Reason.STATE_FULL));
	}

}
