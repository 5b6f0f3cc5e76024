package dev.viewstamped.internal.protocol.replica;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;
import dev.viewstamped.internal.protocol.replica.normal.ClientRequests;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.replica.Entries.command;
import static dev.viewstamped.internal.protocol.replica.Entries.register;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which replica replies to {@link ClientRequests} that a backup forwards. Client A
 * has session 1 and client B has session 2. With leases, the primary does not announce a
 * commit before it has seen the commit itself.
 */
class ForwardedRequestsTests {

	private static final UUID A = new UUID(0, 1);

	private static final UUID B = new UUID(0, 2);

	/** Matches the options in {@link Entries}. */
	private static final int MAX_BATCH = 100;

	private final LoneReplica primary = replica(0);

	private final LoneReplica backup = replica(1);

	@Test
	void backupRepliesToRequestsItForwarded() {
		this.backup.request(A, 1, 2, 0, "x");
		this.backup.request(A, 1, 1, 0, "w");
		assertForwarded(true);
		this.backup.applyAll(command(3, A, 1, 1, 0, "w"), command(4, A, 1, 2, 0, "x"), command(5, A, 1, 3, 0, "y"),
				command(6, B, 2, 1, 0, "z"));
		assertThat(this.backup.replies).extracting(ClientMessage::client).containsExactly(A, A);
		assertThat(this.backup.replies).extracting((reply) -> Entries.text(((Reply) reply).result()))
			.containsExactly("1w", "2x");
	}

	@Test
	void backupRepliesOnlyOnce() {
		this.backup.request(A, 1, 1, 0, "x");
		this.backup.applyAll(command(3, A, 1, 1, 0, "x"), command(4, A, 1, 1, 0, "x"));
		assertThat(this.backup.replies).hasSize(1);
	}

	@Test
	void laggingBackupLeavesReplyToPrimary() {
		this.backup.normalCase
			.on(new Commit(new Header(LoneReplica.GROUP, 0, 0, 0, 0), 0, false, CrashVector.of(), 103, 2));
		this.backup.sent.clear();
		this.backup.request(A, 1, 1, 0, "x");
		assertForwarded(false);
		this.backup.applyAll(command(3, A, 1, 1, 0, "x"));
		assertThat(this.backup.replies).isEmpty();
	}

	@Test
	void backupWithApplyBacklogLeavesReplyToPrimary() {
		for (int n = 1; n <= MAX_BATCH + 1; n++) {
			this.backup.append(command(n + 2, B, 2, n, n - 1, "x"));
		}
		this.backup.state.commit(3 + MAX_BATCH);
		this.backup.request(A, 1, 1, 0, "x");
		assertForwarded(false);
		this.backup.applyAll();
		this.backup.request(A, 1, 1, 0, "x");
		assertForwarded(true);
	}

	/**
	 * The backup could not track all the requests that it has to reply to.
	 */
	@Test
	void backupLeavesRequestBeyondItsWindowToPrimary() {
		this.backup.request(A, 1, Entries.WINDOW + 1, 0, "x");
		assertForwarded(false);
	}

	/**
	 * The entry that opens the session may not be applied on this backup yet.
	 */
	@Test
	void backupLeavesReplyToPrimaryWhenSessionIsUnknown() {
		this.backup.request(A, 3, 1, 0, "x");
		assertForwarded(false);
	}

	@Test
	void backupWithoutARouteRepliesThroughThePrimary() {
		this.backup.routes.forget(LoneReplica.ORIGIN);
		applyWithDelegatedReply();
		assertThat(this.backup.sent).hasSize(2).first().isInstanceOf(PrepareOk.class);
		assertThat(this.backup.lastReceiver).isZero();
		Reply reply = (Reply) ((Forward) this.backup.sent.get(1)).message();
		assertThat(reply.client()).isEqualTo(A);
		assertThat(reply.requestNumber()).isEqualTo(1);
	}

	@Test
	void backupIgnoresARouteFromWhenItWasThePrimary() {
		this.backup.routes.learn(A, ReplyRoutes.ofMember(2));
		applyWithDelegatedReply();
		assertThat(this.backup.sent).last().isInstanceOf(Forward.class);
		assertThat(this.backup.lastReceiver).isZero();
	}

	@Test
	void primaryRepliesUnlessBackupDoes() {
		forward(1, A, 1, 0, true);
		forward(1, B, 1, 0, false);
		this.primary.applyAll();
		assertThat(this.primary.sent).singleElement()
			.isInstanceOfSatisfying(Forward.class, (forward) -> assertThat(forward.message().client()).isEqualTo(B));
	}

	@Test
	void primaryRepliesToRetryReceivedBeforeApply() {
		forward(1, A, 1, 0, true);
		forward(2, A, 1, 0, true);
		this.primary.applyAll();
		assertThat(this.primary.sent).singleElement().isInstanceOf(Forward.class);
		assertThat(this.primary.lastReceiver).isEqualTo(2);
	}

	@Test
	void primaryRepliesToRetryReceivedAfterApply() {
		forward(1, A, 1, 0, true);
		this.primary.applyAll();
		assertThat(this.primary.sent).isEmpty();
		forward(1, A, 1, 0, true);
		assertThat(this.primary.sent).singleElement().isInstanceOf(Forward.class);
	}

	/**
	 * The client sends one request to a backup and the others to the primary.
	 */
	@Test
	void oneRequestThroughABackupLeavesTheOthersToThePrimary() {
		this.primary.request(A, 1, 2, 0, "y");
		forward(1, A, 1, 0, true);
		this.primary.request(A, 1, 3, 0, "z");
		this.primary.applyAll();
		assertThat(this.primary.replies).extracting((reply) -> ((Reply) reply).requestNumber()).containsExactly(2L, 3L);
	}

	@Test
	void commitIsAnnouncedImmediatelyWhenBackupMustReply() {
		forward(1, A, 1, 0, true);
		this.primary.normalCase.flush();
		this.primary.sent.clear();
		this.primary.normalCase.announceCommit();
		assertThat(this.primary.sent).isEmpty();
		this.primary.state.commit(3);
		this.primary.normalCase.announceCommit();
		assertThat(this.primary.sent).hasSize(2)
			.allSatisfy((message) -> assertThat(message).isInstanceOf(Commit.class));
		this.primary.normalCase.announceCommit();
		assertThat(this.primary.sent).hasSize(2);
	}

	@Test
	void prepareAnnouncesItsOwnCommitInGroupOfThree() {
		LoneReplica withoutLeases = new LoneReplica(0);
		withoutLeases.applyAll(register(1, A));
		withoutLeases.request(A, 1, 1, 0, "x");
		withoutLeases.normalCase.flush();
		assertThat(withoutLeases.sent).last()
			.isInstanceOfSatisfying(Prepare.class, (prepare) -> assertThat(prepare.commitNumber()).isEqualTo(2));
		assertThat(withoutLeases.state.commitNumber()).isEqualTo(1);
	}

	@Test
	void commitIsPiggybackedWhenNoBackupIsWaiting() {
		forward(1, A, 1, 0, false);
		this.primary.normalCase.flush();
		this.primary.sent.clear();
		this.primary.state.commit(3);
		this.primary.normalCase.announceCommit();
		assertThat(this.primary.sent).isEmpty();
	}

	/**
	 * The primary limits the commit-number that it announces, so that clients on the
	 * backups cannot run ahead of the primary.
	 */
	@Test
	void announcedCommitIsAtMostOneBatchAheadOfAppliedNumber() {
		for (int n = 1; n <= MAX_BATCH + 10; n++) {
			this.primary.append(command(n + 2, A, 1, n, n - 1, "x"));
		}
		this.primary.state.commit(this.primary.state.log().opNumber());
		forward(1, B, 1, 0, true);
		assertThat(this.primary.sent).last()
			.isInstanceOfSatisfying(Prepare.class,
					(prepare) -> assertThat(prepare.commitNumber()).isEqualTo(2 + MAX_BATCH));
		this.primary.applyAll();
		assertThat(announcedCommitNumber()).isEqualTo(13 + MAX_BATCH);
	}

	/**
	 * Applying the entries that the view started with can take a long time, and the
	 * backups need not wait for that.
	 */
	@Test
	void announcedCommitCoversAllInheritedEntries() {
		for (int n = 1; n <= MAX_BATCH + 10; n++) {
			this.primary.append(command(n + 2, A, 1, n, n - 1, "x"));
		}
		this.primary.becameNormal();
		this.primary.state.commit(this.primary.state.log().opNumber());
		forward(1, B, 1, 0, true);
		assertThat(announcedCommitNumber()).isEqualTo(12 + MAX_BATCH);
	}

	private void applyWithDelegatedReply() {
		this.backup.applier.inFlight().delegateReply(1, 1, 0);
		this.backup.normalCase.on(new Prepare(new Header(LoneReplica.GROUP, 0, 0, 0, 0), 0, true, CrashVector.of(0),
				new Viewstamp(0, 0, 2), 3, List.of(command(3, A, 1, 1, 0, "x"))));
		this.backup.normalCase.flush();
		this.backup.applier.applyCommitted(1);
	}

	private long announcedCommitNumber() {
		this.primary.sent.clear();
		this.primary.normalCase.announceCommit();
		return ((Commit) this.primary.sent.get(0)).commitNumber();
	}

	private static LoneReplica replica(int memberId) {
		LoneReplica replica = new LoneReplica(Entries.options(memberId, true));
		replica.applyAll(register(1, A), register(2, B));
		replica.normalCase.flush();
		replica.replies.clear();
		replica.sent.clear();
		return replica;
	}

	private void forward(int member, UUID client, long requestNumber, long acknowledged, boolean answered) {
		long session = client.equals(A) ? 1 : 2;
		this.primary.requests.onForwarded(ReplyRoutes.ofMember(member), new Request(LoneReplica.GROUP, client, session,
				requestNumber, acknowledged, 1, Operation.COMMAND, Entries.bytes("x")), answered);
	}

	private void assertForwarded(boolean answered) {
		assertThat(this.backup.sent).last()
			.isInstanceOfSatisfying(Forward.class,
					(forward) -> assertThat(forward.senderReplies()).isEqualTo(answered));
	}

}
