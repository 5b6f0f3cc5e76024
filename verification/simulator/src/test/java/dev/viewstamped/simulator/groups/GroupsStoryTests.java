package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.groups.Calls.Timer;
import dev.viewstamped.simulator.groups.GroupsStory.Hold;
import dev.viewstamped.simulator.groups.Ledger.Access;
import dev.viewstamped.simulator.groups.Ledger.Ending;
import dev.viewstamped.simulator.groups.Ledger.Plan;
import dev.viewstamped.simulator.groups.Ledger.Update;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static dev.viewstamped.simulator.groups.GroupsStory.LARGE;
import static dev.viewstamped.simulator.groups.GroupsStory.M;
import static dev.viewstamped.simulator.groups.GroupsStory.V;
import static dev.viewstamped.simulator.groups.GroupsStory.W;
import static dev.viewstamped.simulator.groups.GroupsStory.X;
import static dev.viewstamped.simulator.groups.GroupsStory.Y;
import static dev.viewstamped.simulator.groups.GroupsStory.Z;
import static dev.viewstamped.simulator.groups.GroupsStory.tell;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Schedules that break simpler rules for transactions and moves. Unless a story says
 * otherwise, group 0 coordinates a transaction on {@code X}, which it owns, and
 * {@code Y}, which group 1 owns. {@link GroupsMutationTests} runs each story with the
 * simpler rule.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
class GroupsStoryTests {

	private static final String UPDATE = "Update";

	private static final String LOCK = "vr.group.lock";

	private static final String COMMIT = "vr.group.commit";

	private static final List<Integer> SINGLE = List.of(1, 1);

	private static final List<Integer> REPLICATED_COORDINATOR = List.of(3, 1);

	/**
	 * The next primary lets group 1 release Y, which changes. The first primary returns,
	 * and would commit on the old Y.
	 */
	@Test
	void attemptEndsWithItsView() {
		tell(REPLICATED_COORDINATOR, 2, (story) -> {
			SimulatedMember first = story.primary(0);
			Hold grant = story.hold((packet) -> packet.message() instanceof Reply reply && reply.requestNumber() > 0
					&& packet.from() == 10 && packet.to() == first.node());
			story.write(X, Y);
			grant.await();
			Hold request = story.holdNext(UPDATE);
			story.transferLeadership(0);
			request.await();
			story.until(() -> !story.committed().isLocked(Y));
			story.await(story.write(Y));
			while (!first.isPrimary()) {
				story.transferLeadership(0);
			}
			grant.release();
			story.runFor(10);
			request.release();
		});
	}

	/**
	 * The next view commits the transaction's entry, so Y must stay locked.
	 */
	@Test
	void primaryThatStepsDownReleasesNothing() {
		tell(REPLICATED_COORDINATOR, 2, (story) -> {
			SimulatedMember first = story.primary(0);
			story.holdAll(COMMIT);
			story.onAppended(UPDATE, (primary) -> story
				.hold((packet) -> packet.to() == first.node() && packet.message() instanceof PrepareOk));
			story.write(X, Y);
			story.until(() -> story.committed().list(X).size() == 1);
			Hold isolation = story.isolate(first);
			story.until(() -> story.group(0).primary() != null && story.primary(0) != first);
			isolation.release();
			story.runFor(100);
		});
	}

	/**
	 * The applied state shows neither an attempt nor a decision.
	 */
	@Test
	void resolveSeesADecisionThatIsNotCommitted() {
		tell(REPLICATED_COORDINATOR, 2, (story) -> {
			List<Hold> entries = new ArrayList<>();
			story.holdAll(COMMIT);
			story.onAppended(UPDATE, (primary) -> entries.add(story.holdEntries(primary)));
			story.write(X, Y);
			story.runFor(290);
			entries.get(0).release();
			story.runFor(100);
		});
	}

	/**
	 * Group 1 would apply the changes, although a view change drops the decision.
	 */
	@Test
	void commitLeavesOnlyAfterTheDecisionIsCommitted() {
		tell(REPLICATED_COORDINATOR, 2, (story) -> {
			story.onAppended(UPDATE, story::isolate);
			story.await(story.write(X, Y));
		});
	}

	/**
	 * A view change would drop the lock, and the transaction would commit in group 0
	 * alone.
	 */
	@Test
	void lockIsGrantedOnlyAfterItsCommit() {
		tell(List.of(1, 3), 2, (story) -> {
			story.onAppended(LOCK, story::isolate);
			story.await(story.write(X, Y));
		});
	}

	/**
	 * A coordinator sends each lock request once, and the client table absorbs its
	 * retransmissions. The story therefore sends both messages again as new requests.
	 */
	@Test
	void repeatedCommitDoesNotMatchALateLock() {
		tell(SINGLE, 2, (story) -> {
			List<Hold> holds = List.of(story.holdNext(LOCK), story.holdNext(COMMIT));
			story.write(X, Y);
			List<byte[]> payloads = new ArrayList<>();
			for (Hold hold : holds) {
				payloads.add(((Request) hold.await()).payload());
				hold.release();
			}
			story.await(story.write(Y));
			VrClient participant = story.primary(1).application().links().local().calls();
			payloads.forEach((payload) -> story.await(participant.submit(payload, Duration.ofSeconds(1))));
		});
	}

	/**
	 * In memory mode the query would wait for the entry, which a backup may commit early.
	 */
	@Test
	void partitionThatIsOnlyReadStaysLockedUntilTheCommit() {
		GroupsStory.tellDurable(REPLICATED_COORDINATOR, 2, (story) -> {
			story.onAppended(UPDATE, story::holdEntries);
			story.update(story.client(), 1, X, Y);
			story.runFor(30);
			story.write(Y);
			story.runFor(30);
			story.look(X);
			story.runFor(50);
		});
	}

	/**
	 * The transaction is acknowledged, and a query would still see the old Y.
	 */
	@Test
	void queryWaitsForTheLockThatItFinds() {
		tell(SINGLE, 2, (story) -> {
			story.holdAll(COMMIT);
			story.await(story.write(X, Y));
			story.runFor(1);
			story.look(Y);
			story.runFor(50);
		});
	}

	/**
	 * While the query waits, one transaction commits, and a second reads its X. The query
	 * would see the second but not the first.
	 */
	@Test
	void queryOnSeveralPartitionsRespectsLaterLocks() {
		tell(SINGLE, 2, (story) -> {
			Hold earlier = story.holdNext(COMMIT);
			story.await(story.write(V, W));
			earlier.await();
			story.look(W, Y, Z);
			story.runFor(5);
			story.holdNext(COMMIT);
			story.write(X, Y);
			story.runFor(10);
			story.update(story.client(), 1, Z, X);
			story.runFor(10);
			earlier.release();
			story.runFor(10);
		});
	}

	@Test
	void coordinatorsInOppositeDirectionsDoNotDeadlock() {
		tell(SINGLE, 2, (story) -> {
			Hold locks = story.holdAll(LOCK);
			Future<?> one = story.write(X, Y);
			Future<?> other = story.primary(1)
				.application()
				.submitLocally(new Update(List.of(X, Y), story.plan(2, X, Y)));
			story.runFor(5);
			locks.release();
			story.awaitPromptly(one, other);
		});
	}

	/**
	 * X moves away while the transaction locks Y.
	 */
	@Test
	void ownershipIsCheckedAgainWhenTheHandlerRuns() {
		tell(List.of(1, 1, 1), 2, (story) -> {
			Hold move = story.hold((packet) -> packet.from() == 20 && GroupsStory.requestOf(packet, LOCK) != null);
			story.group(2).start();
			move.await();
			Hold lock = story.holdNext(LOCK);
			Future<?> call = story.write(M, Y);
			lock.await();
			move.release();
			story.until(() -> story.committed().group(0).version(Partition.of(M).slot()) == 0);
			lock.release();
			story.await(call);
		});
	}

	/**
	 * The late Commit of the first move would take the slot away again.
	 */
	@Test
	void slotMovesBackOnlyAfterTheCommitOfItsLastMove() {
		tell(SINGLE, 1, (story) -> {
			story.await(story.write(Y));
			story.hold((packet) -> packet.from() == 10 && GroupsStory.requestOf(packet, COMMIT) != null);
			story.group(1).start();
			story.until(() -> story.committed().ownerOf(Y).number() == 1);
			story.operator().drain(story.group(1));
			story.runFor(300);
		});
	}

	/**
	 * The fifth token deletes the row of the third. The sweep is held, or it would remove
	 * the leftovers before the next move gets to them.
	 */
	@Test
	@Tag("thorough")
	void abortedMoveDoesNotReviveADeletedEntry() {
		tell(List.of(1, 3), 1, (story) -> {
			IntStream.range(0, 4).forEach((token) -> story.await(story.write(Y)));
			Hold sweeps = story.holdAll("vr.group.sweep");
			Hold halfway = story.hold((packet) -> story.committed().group(1).size("rows") > 0
					&& GroupsStory.requestOf(packet, "vr.group.advance") != null);
			story.group(1).start();
			halfway.await();
			story.transferLeadership(1);
			story.until(() -> !story.committed().isLocked(Y));
			story.await(story.write(Y));
			halfway.release();
			story.until(() -> story.committed().ownerOf(Y).number() == 1);
			sweeps.release();
		});
	}

	@Test
	void waitingLockDoesNotHoldUpTheCommitThatItWaitsFor() {
		tell(SINGLE, 2, 1, (story) -> story.awaitPromptly(story.write(X, Y),
				story.update(story.primary(0).application(), 2, V, Y)));
	}

	@Test
	void waitingRequestFreesTheWindowOfItsClient() {
		tell(SINGLE, 2, 1, (story) -> {
			story.holdAll(COMMIT);
			story.await(story.write(X, Y));
			story.write(Y);
			Future<?> unrelated = story.write(Z);
			story.runFor(100);
			story.awaitPromptly(unrelated);
		});
	}

	/**
	 * One of the two partitions is always locked, by transactions that overlap.
	 */
	@Test
	void oldCallKeepsItsPlaceBehindSlowTransactions() {
		tell(SINGLE, 2, (story) -> {
			Hold previous = story.holdNext(COMMIT);
			story.await(story.write(X, Y));
			previous.await();
			Future<?> call = story.write(Y, Z);
			story.runFor(5);
			for (int round = 0; round < 6; round++) {
				Hold next = story.holdNext(COMMIT);
				story.write((round % 2 == 0) ? new String[] { V, Z } : new String[] { X, Y });
				story.runFor(180);
				previous.release();
				// Otherwise, the next hold may take a retransmission of this Commit
				story.runFor(5);
				previous = next;
			}
			InvariantViolation.check(call.isDone(), "L10-LIVENESS-SERVED", "the call starves");
			story.await(call);
		});
	}

	/**
	 * The transaction's coordinator is ahead, so by its clock the call is younger than
	 * all that group 1 will receive in the next seconds.
	 */
	@Test
	void transactionKeepsItsPlaceWhateverTheClockOfItsCoordinator() {
		tell(SINGLE, 2, (story) -> {
			story.advanceClocks(0, 5000);
			Hold commit = story.holdNext(COMMIT);
			story.await(story.write(X, Y));
			commit.await();
			Plan earlier = story.plan(2, V, Y);
			Future<?> transaction = story.calls().update(story.client(), List.of(V, Y), earlier);
			story.runFor(20);
			Plan later = story.plan(1, Y);
			Future<?> local = story.calls().update(story.client(), List.of(Y), later);
			story.runFor(20);
			commit.release();
			story.await(transaction);
			story.await(local);
			story.runFor(20);
			List<Integer> list = story.committed().list(Y);
			InvariantViolation.check(list.indexOf(earlier.token()) < list.indexOf(later.token()), "L10-LIVENESS-SERVED",
					"a younger call has overtaken the transaction");
		});
	}

	/**
	 * Every move takes some of the call's partitions, and locking the other groups takes
	 * longer than a move.
	 */
	@Test
	@Tag("thorough")
	void slowCallWithManyPartitionsGetsItsTurnBetweenMoves() {
		List<String> moving = GroupsStory.keysThatMove(300);
		GroupsStory.tellSlowly(List.of(1, 1, 1), 2, moving, (story) -> {
			story.delay(300, (packet) -> packet.from() == 20 && GroupsStory.requestOf(packet, LOCK) != null);
			story.delay(600, (packet) -> packet.from() == 0 && GroupsStory.requestOf(packet, LOCK) != null);
			story.group(2).start();
			story.until(() -> moving.stream().anyMatch((key) -> story.committed().ownerOf(key).number() == 2));
			story.await(story.look(Stream.concat(Stream.of(Y), moving.stream()).toArray(String[]::new)));
		});
	}

	/**
	 * Group 1 would refuse the Commit, and Y would stay locked.
	 */
	@Test
	void changesThatDoNotFitIntoACommitAreNotDecided() {
		tell(SINGLE, 2, (story) -> {
			Plan plan = story.calls().plan(List.of(X, Y), 2, Access.NONE, false, Ending.OVERSIZED);
			story.until(story.calls().update(story.client(), List.of(X, Y), plan)::isDone);
			story.runFor(300);
			InvariantViolation.check(!story.committed().isLocked(Y), Settlement.NAME, "the lock remains");
			assertThat(story.committed().hasTakenEffect(plan.token())).isFalse();
		});
	}

	/**
	 * The request commits, its reply is late, and the new owner would run it again.
	 */
	@Test
	void requestDoesNotFollowItsSlot() {
		tell(SINGLE, 1, (story) -> {
			story.await(story.write(X));
			Hold reply = story.hold((packet) -> packet.message() instanceof Reply && packet.from() == 0
					&& packet.to() == Deployment.CLIENT_NODE);
			Future<?> call = story.write(Y);
			reply.await();
			story.group(1).start();
			story.until(() -> story.committed().ownerOf(Y).number() == 1);
			story.refreshRouting();
			story.runFor(1000);
			reply.release();
			story.await(call);
		});
	}

	@Test
	void timerThatFallsDueWhileItsSlotMovesRunsOnceAndHoldsUpNoOther() {
		tell(SINGLE, 1, (story) -> {
			Hold move = story.holdNext(LOCK);
			story.group(1).start();
			move.await();
			Timer moving = new Timer(List.of(Y, X), story.plan(2, Y, X));
			Timer staying = new Timer(List.of(V), story.plan(1, V));
			story.await(story.calls().schedule(story.client(), List.of(Y), story.plan(1, Y), moving, 40));
			story.await(story.calls().schedule(story.client(), List.of(V), story.plan(1, V), staying, 50));
			story.hold((packet) -> story.committed().isLocked(Y)
					&& GroupsStory.requestOf(packet, "vr.group.advance") != null);
			move.release();
			story.runFor(150);
			assertThat(story.committed().hasTakenEffect(moving.token())).isFalse();
			assertThat(story.committed().hasTakenEffect(staying.token())).isTrue();
		});
	}

	@Test
	void primaryNeedsFrequentTicksOnlyDuringATransaction() {
		tell(SINGLE, 2, (story) -> {
			Supplier<List<Boolean>> needs = () -> Stream.of(0, 1)
				.map((group) -> story.primary(group).application().needsTicks())
				.toList();
			Hold lock = story.holdAll(LOCK);
			Hold commit = story.holdAll(COMMIT);
			story.write(X, Y);
			lock.await();
			assertThat(needs.get()).containsExactly(true, false);
			lock.release();
			commit.await();
			assertThat(needs.get()).containsExactly(true, true);
			commit.release();
			story.runFor(200);
			assertThat(needs.get()).containsExactly(false, false);
		});
	}

	@Test
	void timerGoesBeforeCallsThatArriveAfterItsDueTime() {
		tell(SINGLE, 2, (story) -> {
			Hold trigger = story.holdAll("vr.timer.run");
			Timer timer = story.schedule(30, Y);
			Hold commit = story.holdAll(COMMIT);
			story.await(story.write(X, Y));
			trigger.await();
			story.runFor(5);
			Plan later = story.plan(1, Y);
			Future<?> call = story.calls().update(story.client(), List.of(Y), later);
			story.runFor(5);
			trigger.release();
			story.runFor(5);
			commit.release();
			story.await(call);
			story.checkOrder(Y, timer.token(), later.token());
		});
	}

	@Test
	@Tag("thorough")
	void timerWhoseFetchFailsIsNotOvertakenWithinItsPartition() {
		tell(SINGLE, 2, (story) -> {
			story.await(story.write(LARGE));
			Timer first = story.schedule(30, X, LARGE);
			Timer second = story.schedule(30, X);
			Hold grant = story.hold((packet) -> packet.message() instanceof Reply reply && reply.requestNumber() > 0
					&& packet.from() == 10);
			grant.await();
			story.primary(1).pause();
			grant.release();
			story.until(() -> story.deployment().counts().containsKey(Situation.FAILED_FETCH));
			story.primary(1).resume();
			story.until(() -> story.committed().hasTakenEffect(second.token()));
			story.checkOrder(X, first.token(), second.token());
		});
	}

	@Test
	void timerThatIsCancelledWhileItLocksReleasesItsLocks() {
		tell(SINGLE, 2, (story) -> {
			Hold lock = story.holdNext(LOCK);
			Timer timer = story.schedule(10, X, Y);
			lock.await();
			story.await(story.calls().cancel(story.client(), List.of(X), story.plan(1, X), timer));
			lock.release();
			story.until(() -> story.committed().isLocked(Y));
			story.runFor(550);
			InvariantViolation.check(!story.committed().isLocked(Y), Settlement.NAME, "the lock remains");
		});
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void drainedGroupMayBeStoppedOnlyAfterItHasLeftTheDirectory(CapturedOutput output) {
		tell(SINGLE, 1, (story) -> {
			story.holdAll(LOCK);
			Hold leave = story.holdAll("vr.group.leave");
			story.group(1).start();
			story.until(() -> story.committed().group(1).directory() != null);
			story.operator().drain(story.group(1));
			leave.await();
			assertThat(output).doesNotContain("It can be stopped");
		});
		assertThat(output).contains("It can be stopped");
	}

	/**
	 * The first command lets both groups build their index, which would wait for the lock
	 * and hold up the moves.
	 */
	@Test
	void drainedGroupRetiresOnlyAfterItsLastCommit() {
		tell(SINGLE, 2, (story) -> {
			story.await(story.write(X, Y));
			story.runFor(100);
			story.hold((packet) -> packet.from() == 10 && GroupsStory.requestOf(packet, COMMIT) != null);
			story.await(story.primary(1).application().submitLocally(new Update(List.of(X, Y), story.plan(2, X, Y))));
			story.operator().drain(story.group(1));
			story.runFor(1000);
			assertThat(story.group(1).isStarted()).isTrue();
		});
	}

	@Test
	void cutWaitsForTheTransactionThatIsBeingCommitted() {
		tell(SINGLE, 2, (story) -> {
			Hold commit = story.holdAll(COMMIT);
			story.await(story.write(X, Y));
			Cut cut = new Cut(story.deployment(), story.client());
			cut.start(Duration.ofSeconds(1), false);
			story.runFor(200);
			story.await(story.write(V));
			commit.release();
			story.until(cut::hasEnded);
			assertThat(cut.isValid()).isTrue();
		});
	}

	/**
	 * After a restore all groups have new IDs, so group 0 would drop its decision and
	 * group 1 would release its lock.
	 */
	@Test
	void pausedStateWithALockOrADecisionIsNotRestored() {
		tell(SINGLE, 2, (story) -> {
			List<SimulatedGroup> groups = story.deployment().groups();
			Hold commit = story.holdAll(COMMIT);
			story.await(story.write(X, Y));
			Cut cut = new Cut(story.deployment(), story.client());
			cut.start(Duration.ofSeconds(2), false);
			story.until(() -> story.committed().group(0).size(ShardTrees.PAUSE) > 0
					&& story.committed().group(1).size(ShardTrees.PAUSE) > 0);
			List<BackupFile> early = List.of(story.backUp(0), story.backUp(1));
			commit.release();
			story.until(cut::hasEnded);
			groups.forEach(SimulatedGroup::discardState);
			groups.forEach((group) -> group.restoreUnfit(early.get(group.number())));
			story.deployment()
				.runUntil("S20-CUT", Duration.ofSeconds(1),
						() -> story.deployment()
							.members()
							.stream()
							.allMatch((member) -> member.report().condition() instanceof Condition.GroupReplaced) ? null
									: "a group runs with half of a transaction");
			cut.restore();
			story.deployment().restartClient();
			assertThat(story.committed().list(Y)).hasSize(1).isEqualTo(story.committed().list(X));
		});
	}

	@Test
	void abandonedPauseEndsByItself() {
		tell(SINGLE, 2, (story) -> {
			new Cut(story.deployment(), story.client()).start(Duration.ofMillis(200), true);
			story.runFor(10);
			Future<?> call = story.write(X, Y);
			story.runFor(150);
			InvariantViolation.check(!call.isDone(), "S20-CUT", "paused groups have decided a transaction");
			story.await(call);
		});
	}

}
