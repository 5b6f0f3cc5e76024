package dev.viewstamped.internal.protocol.replica.core;

import java.util.List;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Recovery;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.DurableReplica;
import dev.viewstamped.internal.protocol.replica.ScriptedStorage;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Role;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which messages a replica sends before and after its writes become durable.
 */
class DurabilityTests {

	private static final long TIMEOUT_NANOS = DurableReplica.TIMEOUT_NANOS;

	private static final Entry FIRST = DurableReplica.entry(0, 1);

	private static final Entry SECOND = DurableReplica.entry(0, 2);

	private static final Entry THIRD = DurableReplica.entry(0, 3);

	@Test
	void backupAcknowledgesAnEntryWhenItIsDurable() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0);
		backup.prepare(0, Viewstamp.ZERO, FIRST);
		assertThat(backup.sent(PrepareOk.class)).isEmpty();
		assertThat(backup.storage.calls).containsExactly("append 0.0.1", "flush");
		backup.stored();
		assertThat(backup.sent(PrepareOk.class)).extracting(PrepareOk::opNumber).containsExactly(1L);
	}

	@Test
	void newProtocolVersionIsPersistedBeforeItsFirstEntry() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0);
		Versions later = new Versions(Versions.NEWEST_PROTOCOL + 1, 0);
		backup.prepare(0, Viewstamp.ZERO, new Entry(0, 0, 1, 1, Operation.UPGRADE, MembershipPayload.PRIMARY, 0, 0, 0,
				new MembershipPayload.NewVersions(later).encode()));
		assertThat(backup.storage.calls).containsExactly("promise 0/0", "append 0.0.1", "flush");
		backup.stored();
		assertThat(backup.storage.persistentState().protocol()).isEqualTo(Versions.NEWEST_PROTOCOL + 1);
	}

	@Test
	void backupAcknowledgesDurableEntriesImmediately() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0, FIRST);
		backup.receive(new Commit(DurableReplica.header(0, 0), 0, false, CrashVector.of(), 1, 0));
		assertThat(backup.sent(PrepareOk.class)).extracting(PrepareOk::opNumber).containsExactly(1L);
		assertThat(backup.storage.calls).isEmpty();
	}

	@Test
	void acknowledgementsAreSentAsTheirFlushesComplete() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0);
		backup.prepare(0, Viewstamp.ZERO, FIRST);
		backup.prepare(0, FIRST.viewstamp(), SECOND);
		backup.stored();
		assertThat(backup.sent(PrepareOk.class)).extracting(PrepareOk::opNumber).containsExactly(1L);
		backup.stored();
		assertThat(backup.sent(PrepareOk.class)).extracting(PrepareOk::opNumber).containsExactly(2L);
	}

	@Test
	void acknowledgementsDueTogetherAreCoalesced() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0);
		backup.prepare(0, Viewstamp.ZERO, FIRST);
		backup.prepare(0, FIRST.viewstamp(), SECOND);
		backup.prepare(0, SECOND.viewstamp(), THIRD);
		backup.storage.complete();
		backup.stored();
		assertThat(backup.sent(PrepareOk.class)).extracting(PrepareOk::opNumber).containsExactly(2L);
	}

	@Test
	void repeatedAcknowledgementsDoNotPileUpWhileTheDiskIsSlow() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0);
		backup.prepare(0, Viewstamp.ZERO, FIRST);
		for (int i = 0; i < 10; i++) {
			backup.receive(new Commit(DurableReplica.header(0, 0), 0, false, CrashVector.of(), 1, 0));
		}
		backup.stored();
		assertThat(backup.sent(PrepareOk.class)).extracting(PrepareOk::opNumber).containsExactly(1L);
	}

	@Test
	void viewChangeVoteAndViewConfirmationDoNotWaitForDisk() {
		DurableReplica backup = DurableReplica.restarted(2, 3, 0, 0, 0);
		backup.prepare(0, Viewstamp.ZERO, FIRST);
		backup.receive(new ConfirmView(DurableReplica.header(0, 0), 4, 0));
		backup.advance(2 * DurableReplica.TIMEOUT_NANOS);
		assertThat(backup.sent(ConfirmViewOk.class)).hasSize(1);
		assertThat(backup.sent(StartViewChange.class)).isNotEmpty()
			.noneMatch((message) -> message.entered() || message.header().view() != 0);
	}

	@Test
	void newViewIsAnnouncedOnceViewAndLogAreDurable() {
		DurableReplica member = DurableReplica.restarted(2, 3, 0, 0, 0);
		member.prepare(0, Viewstamp.ZERO, FIRST);
		member.startViewChange(1, 0);
		assertThat(member.storage.calls).containsExactly("append 0.0.1", "flush", "promise 1/0", "flush");
		member.stored();
		assertThat(member.sent).isEmpty();
		member.stored();
		assertThat(member.sent(StartViewChange.class)).hasSize(2).allMatch(StartViewChange::entered);
		assertThat(member.sent(DoViewChange.class)).singleElement().satisfies((message) -> {
			assertThat(message.header().view()).isOne();
			assertThat(message.history().opNumber()).isOne();
		});
		assertThat(member.storage.persistentState().view()).isOne();
	}

	@Test
	void entriesOfPreviousViewAreNotAcknowledged() {
		DurableReplica member = DurableReplica.restarted(2, 3, 0, 0, 0);
		member.prepare(0, Viewstamp.ZERO, FIRST);
		member.startViewChange(1, 0);
		member.storedAll();
		assertThat(member.sent(PrepareOk.class)).isEmpty();
	}

	@Test
	void newPrimarySendsItsLogOnceViewIsDurable() {
		DurableReplica primary = startViewOne(DurableReplica.restarted(1, 3, 0, 0, 0, FIRST));
		assertThat(primary.report().role()).isEqualTo(Role.PRIMARY);
		primary.register(new UUID(9, 9));
		primary.receive(new dev.viewstamped.internal.protocol.message.GetState(DurableReplica.header(1, 2), 1));
		assertThat(primary.sent(StartView.class)).isEmpty();
		assertThat(primary.sent(Prepare.class)).isEmpty();
		assertThat(primary.sent(Commit.class)).isEmpty();
		assertThat(primary.sent(NewState.class)).isEmpty();
		primary.stored();
		List<PeerMessage> sent = List.copyOf(primary.sent);
		assertThat(primary.sent(StartView.class)).hasSize(2);
		assertThat(primary.sent(Prepare.class)).hasSize(2);
		assertThat(primary.sent(NewState.class)).hasSize(1);
		assertThat(sent.stream().filter((message) -> !(message instanceof StartViewChange)).findFirst())
			.containsInstanceOf(StartView.class);
	}

	@Test
	void primarySendsEntriesBeforeTheyAreDurable() {
		DurableReplica primary = startViewOne(DurableReplica.restarted(1, 3, 0, 0, 0));
		primary.storedAll();
		primary.register(new UUID(9, 9));
		assertThat(primary.sent(Prepare.class)).hasSize(2);
		assertThat(primary.storage.isComplete()).isFalse();
	}

	@Test
	void primaryCountsItselfOnlyForDurableEntries() {
		DurableReplica primary = startViewOne(DurableReplica.restarted(1, 3, 0, 0, 0));
		primary.storedAll();
		primary.register(new UUID(9, 9));
		primary.prepareOk(1, 2, 1);
		assertThat(primary.report().commitNumber()).isZero();
		assertThat(primary.replies).isEmpty();
		primary.stored();
		assertThat(primary.report().commitNumber()).isOne();
		assertThat(primary.replies).singleElement().isInstanceOf(Reply.class);
	}

	@Test
	void quorumOfBackupsCommitsWithoutPrimaryDisk() {
		DurableReplica primary = startViewOne(DurableReplica.restarted(1, 3, 0, 0, 0));
		primary.storedAll();
		primary.register(new UUID(9, 9));
		primary.prepareOk(1, 2, 1);
		primary.prepareOk(1, 0, 1);
		assertThat(primary.report().commitNumber()).isOne();
		assertThat(primary.storage.isComplete()).isFalse();
	}

	@Test
	void primaryOfTwoNeedsItsOwnDisk() {
		DurableReplica primary = startViewOne(DurableReplica.restarted(1, 2, 0, 0, 0), 2, 0, History.EMPTY);
		primary.storedAll();
		primary.register(new UUID(9, 9));
		primary.prepareOk(1, 0, 1);
		assertThat(primary.report().commitNumber()).isZero();
		primary.stored();
		assertThat(primary.report().commitNumber()).isOne();
	}

	@Test
	void logOfANewViewCountsWhenItIsDurableInThatView() {
		DurableReplica primary = startViewOne(DurableReplica.restarted(1, 3, 0, 0, 0, FIRST));
		primary.prepareOk(1, 2, 1);
		assertThat(primary.report().commitNumber()).isZero();
		primary.stored();
		assertThat(primary.report().commitNumber()).isOne();
	}

	@Test
	void flushOfAnEarlierLogDoesNotCountForANewOne() {
		DurableReplica primary = DurableReplica.restarted(1, 3, 0, 0, 0);
		primary.prepare(0, Viewstamp.ZERO, FIRST);
		startViewOne(primary);
		assertThat(primary.storage.calls).containsExactly("append 0.0.1", "flush", "promise 1/0", "replace 1+0 1/1",
				"flush");
		primary.prepareOk(1, 2, 1);
		primary.stored();
		assertThat(primary.report().commitNumber()).isZero();
		primary.stored();
		assertThat(primary.report().commitNumber()).isOne();
	}

	@Test
	void recoveryResponseIsSentOnceNewIncarnationIsDurable() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0);
		backup.receive(
				new Recovery(new Header(DurableReplica.GROUP, 0, 0, 2, 1), new UUID(3, 3), CrashVector.of(0, 0, 1)));
		assertThat(backup.sent(RecoveryResponse.class)).isEmpty();
		backup.stored();
		assertThat(backup.sent(RecoveryResponse.class)).hasSize(1);
		assertThat(backup.storage.persistentState().crashVector()).isEqualTo(CrashVector.of(0, 0, 1));
	}

	@Test
	void pendingMessagesAreNotSentAfterDiskFailure() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0);
		backup.prepare(0, Viewstamp.ZERO, FIRST);
		backup.sent.clear();
		backup.replica.stop(new Condition.DiskFailed("The disk is full", null));
		backup.stored();
		backup.advance(DurableReplica.TIMEOUT_NANOS);
		assertThat(backup.sent).isEmpty();
	}

	@Test
	void hungDiskIsReportedAndTheReplicaResumes() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0);
		backup.prepare(0, Viewstamp.ZERO, FIRST);
		assertThat(conditionAfter(backup, TIMEOUT_NANOS)).isNull();
		assertThat(conditionAfter(backup, 3_000_000 * TIMEOUT_NANOS)).isNotNull().satisfies((condition) -> {
			assertThat(condition.code()).isEqualTo(Code.SLOW_DISK);
			assertThat(ConditionMessages.of(condition)).contains("more than 2097 ms", "resumes by itself");
		});
		assertThat(backup.report().quorum().obstacle()).isEqualTo(Obstacle.DISK);
		backup.stored();
		assertThat(backup.sent(PrepareOk.class)).extracting(PrepareOk::opNumber).containsExactly(1L);
		assertThat(conditionAfter(backup, 4 * TIMEOUT_NANOS)).isNull();
	}

	@Test
	void diskThatNeedsSecondsForEachWriteCountsAsSlowInBetween() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0);
		backup.prepare(0, Viewstamp.ZERO, FIRST);
		backup.advance(3000 * TIMEOUT_NANOS);
		backup.stored();
		backup.prepare(0, FIRST.viewstamp(), SECOND);
		assertThat(conditionAfter(backup, TIMEOUT_NANOS / 2)).isEqualTo(new Condition.SlowDisk(2, false));
	}

	@Test
	void processPauseDoesNotMakeTheDiskSlow() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0);
		backup.prepare(0, Viewstamp.ZERO, FIRST);
		backup.sleep(60 * TIMEOUT_NANOS);
		backup.replica.onLongPause();
		assertThat(conditionAfter(backup, TIMEOUT_NANOS)).isNull();
	}

	@Test
	void flushesAreMergedWhileTheDiskHangs() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0);
		int last = PendingFlushes.MAX_FLUSHES + 10;
		for (int op = 1; op <= last; op++) {
			backup.prepare(0, new Viewstamp(0, 0, op - 1), DurableReplica.entry(0, op));
		}
		backup.storedAll();
		assertThat(backup.sent(PrepareOk.class)).hasSize(PendingFlushes.MAX_FLUSHES)
			.last()
			.extracting(PrepareOk::opNumber)
			.isEqualTo((long) last);
	}

	/** Let time pass, at the end of which the backup hears from its primary. */
	private static @Nullable Condition conditionAfter(DurableReplica backup, long nanos) {
		backup.advance(nanos);
		backup.pong(0, 0);
		return backup.report().condition();
	}

	@Test
	void witnessWithoutStateTakesNoMoreEntriesThanFitWhileItsDiskHangs() {
		DurableReplica witness = DurableReplica.restartedWitness(30_000);
		IntConsumer prepare = (op) -> witness.prepare(0, new Viewstamp(0, 0, op - 1),
				new Entry(0, 0, op, op, Operation.ACKNOWLEDGE, new UUID(1, op), 0, 0, 0, new byte[1000]));
		IntStream.rangeClosed(1, 100).forEach(prepare);
		int taken = (int) witness.report().opNumber();
		assertThat(taken).isBetween(10, 40);
		witness.storedAll();
		prepare.accept(taken + 1);
		assertThat(witness.report().opNumber()).isEqualTo(taken + 1);
	}

	@Test
	void primaryWithHungDiskVotesForViewChangeAndStopsHeartbeats() {
		DurableReplica primary = startViewOne(DurableReplica.restarted(1, 3, 0, 0, 0));
		primary.storedAll();
		primary.register(new UUID(9, 9));
		primary.prepareOk(1, 0, 1);
		primary.prepareOk(1, 2, 1);
		assertThat(primary.report().commitNumber()).isOne();
		for (int beat = 0; beat < 20; beat++) {
			primary.advance(DurableReplica.TIMEOUT_NANOS / 10);
			primary.receive(new Pong(DurableReplica.header(1, 0), 0, 0, 0, 0));
			primary.receive(new Pong(DurableReplica.header(1, 2), 0, 0, 0, 0));
		}
		assertThat(primary.sent(StartViewChange.class)).noneMatch((message) -> !message.entered());
		primary.advance(1);
		assertThat(primary.sent(StartViewChange.class))
			.anyMatch((message) -> !message.entered() && message.header().view() == 1);
		primary.sent.clear();
		primary.advance(DurableReplica.TIMEOUT_NANOS / 5);
		assertThat(primary.sent(Commit.class)).isEmpty();
	}

	@Test
	void singleMemberRepliesOnceEntryIsDurable() {
		DurableReplica alone = new DurableReplica(0, 1, new ScriptedStorage());
		alone.replica.flush();
		assertThat(alone.storage.calls).containsExactly("promise 0/0", "flush");
		alone.register(new UUID(9, 9));
		alone.stored();
		assertThat(alone.replies).isEmpty();
		alone.stored();
		assertThat(alone.replies).singleElement().isInstanceOf(Reply.class);
	}

	@Test
	void singleMemberRepliesWhenWriteCompletesBeforeFlush() {
		DurableReplica alone = new DurableReplica(0, 1, new ScriptedStorage());
		alone.storedAll();
		alone.registerWithoutFlush(new UUID(9, 9));
		alone.storedAhead();
		assertThat(alone.replies).singleElement().isInstanceOf(Reply.class);
	}

	@Test
	void doViewChangeIsSentWhenWriteCompletesBeforeFlush() {
		DurableReplica member = DurableReplica.restarted(2, 3, 0, 0, 0);
		member.replica.onMessage(new StartViewChange(DurableReplica.header(1, 0), true));
		member.storedAhead();
		assertThat(member.sent(DoViewChange.class)).hasSize(1);
	}

	@Test
	void singleMemberWaitsForDiskWithoutViewChange() {
		DurableReplica alone = new DurableReplica(0, 1, new ScriptedStorage());
		alone.storedAll();
		alone.register(new UUID(9, 9));
		alone.advance(10 * DurableReplica.TIMEOUT_NANOS);
		assertThat(alone.report().view()).isZero();
		alone.storedAll();
		assertThat(alone.replies).singleElement().isInstanceOf(Reply.class);
	}

	@Test
	void commitNumberIsPersistedWithNextWrite() {
		DurableReplica backup = DurableReplica.restarted(1, 3, 0, 0, 0, FIRST);
		backup.receive(new Commit(DurableReplica.header(0, 0), 0, false, CrashVector.of(), 1, 1));
		assertThat(backup.storage.calls).isEmpty();
		backup.prepare(0, FIRST.viewstamp(), SECOND);
		backup.stored();
		assertThat(backup.crash().report().commitNumber()).isOne();
	}

	private static DurableReplica startViewOne(DurableReplica primary) {
		return startViewOne(primary, 3, 2, new History(List.of()));
	}

	/** Make member 1 enter view 1 together with another member. */
	private static DurableReplica startViewOne(DurableReplica primary, int size, int with, History history) {
		assertThat(DurableReplica.configuration(size).primary(1)).isOne();
		primary.doViewChange(1, with, 0, history);
		primary.pong(1, with);
		return primary;
	}

}
