package dev.viewstamped.internal.protocol.replica.normal;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.LoneReplica;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;

import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.replica.Entries.command;
import static dev.viewstamped.internal.protocol.replica.Entries.register;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BackupReplies}, and when backups acknowledge what is left to one of
 * them.
 */
class BackupRepliesTests {

	private static final UUID CLIENT = new UUID(0, 1);

	private final LoneReplica primary = replica(Entries.options(0));

	private final LoneReplica backup = replica(Entries.options(1));

	@Test
	void commandThatIsAloneIsLeftToTheBackupThatItsClientNames() {
		request(this.primary, 1, 2);
		assertThat(prepare(this.primary).replier()).isEqualTo(2);
		this.primary.executeAll();
		assertThat(this.primary.replies).isEmpty();
	}

	@Test
	void primaryRepliesToManyAtOnce() {
		request(this.primary, 1, 2);
		request(this.primary, 2, 2);
		assertThat(prepare(this.primary).replier()).isEqualTo(Request.PRIMARY);
		this.primary.executeAll();
		assertThat(this.primary.replies).hasSize(2);
	}

	@Test
	void primaryRepliesUntilTheLoadIsLittleAgain() {
		request(this.primary, 1, 2);
		request(this.primary, 2, 2);
		this.primary.normalCase.flush();
		this.primary.executeAll();
		List<Integer> backupReplies = new ArrayList<>();
		for (int n = 3; n <= 6; n++) {
			request(this.primary, n, 2);
			backupReplies.add(prepare(this.primary).replier());
			this.primary.executeAll();
		}
		assertThat(backupReplies).containsExactly(Request.PRIMARY, Request.PRIMARY, Request.PRIMARY, 2);
	}

	@Test
	void onlyAnotherMemberReplies() {
		for (int replier : List.of(Request.PRIMARY, 0, 3)) {
			LoneReplica replica = replica(Entries.options(0));
			request(replica, 1, replier);
			assertThat(prepare(replica).replier()).as("%d", replier).isEqualTo(Request.PRIMARY);
		}
	}

	@Test
	void backupThatHearsLaterOfTheCommitDoesNotReply() {
		LoneReplica withLeases = replica(Entries.options(0, true));
		request(withLeases, 1, 2);
		assertThat(prepare(withLeases).replier()).isEqualTo(Request.PRIMARY);
	}

	@Test
	void primaryRepliesToWhatABackupIsLateWith() {
		request(this.primary, 1, 2);
		this.primary.normalCase.flush();
		this.primary.normalCase.tick();
		this.primary.executeAll();
		assertThat(this.primary.replies).isEmpty();
		this.primary.normalCase.tick();
		assertThat(this.primary.onlyReply(Reply.class).requestNumber()).isEqualTo(1);
		this.primary.normalCase.tick();
		assertThat(this.primary.replies).hasSize(1);
	}

	@Test
	void primaryRepliesToWhatItExecutesOnceABackupIsLate() {
		request(this.primary, 1, 2);
		this.primary.normalCase.flush();
		this.primary.normalCase.tick();
		this.primary.normalCase.tick();
		assertThat(this.primary.replies).isEmpty();
		acknowledge(2);
		this.primary.executeAll();
		assertThat(this.primary.replies).hasSize(1);
	}

	/**
	 * What it had acknowledged before has its reply.
	 */
	@Test
	void primaryRepliesOnceMoreToNothingWhenABackupRestarts() {
		for (int n = 1; n <= 3; n++) {
			request(this.primary, n, 2);
			this.primary.normalCase.flush();
			acknowledge(2);
			this.primary.executeAll();
			this.primary.normalCase.tick();
		}
		this.primary.normalCase.tick();
		this.primary.normalCase.forget(2);
		this.primary.normalCase.tick();
		assertThat(this.primary.replies).isEmpty();
	}

	@Test
	void backupThatIsLateIsLeftNothingUntilItHasCaughtUp() {
		request(this.primary, 1, 2);
		this.primary.normalCase.flush();
		this.primary.normalCase.tick();
		this.primary.normalCase.tick();
		request(this.primary, 2, 2);
		assertThat(prepare(this.primary).replier()).isEqualTo(Request.PRIMARY);
		acknowledge(2);
		this.primary.normalCase.tick();
		request(this.primary, 3, 2);
		assertThat(prepare(this.primary).replier()).isEqualTo(2);
	}

	@Test
	void backupThatIsToldToRepliesAndAcknowledgesAtOnce() {
		receive(this.backup, 1, 1);
		this.backup.normalCase.flush();
		assertThat(this.backup.sent).singleElement().isInstanceOf(PrepareOk.class);
		this.backup.execution.execute(1);
		assertThat(this.backup.onlyReply(Reply.class).requestNumber()).isEqualTo(1);
	}

	@Test
	void backupThatDoesNotKnowTheClientRepliesThroughThePrimary() {
		this.backup.routes.forget(LoneReplica.ORIGIN);
		receive(this.backup, 1, 1);
		this.backup.execution.execute(1);
		assertThat(this.backup.replies).isEmpty();
		assertThat(this.backup.sent).singleElement()
			.isInstanceOfSatisfying(Forward.class,
					(forward) -> assertThat(forward.message()).isInstanceOf(Reply.class));
		assertThat(this.backup.lastReceiver).isZero();
	}

	@Test
	void onlyClientsWithASessionAreKnownFromTheirSearchForThePrimary() {
		this.backup.routes.forget(LoneReplica.ORIGIN);
		this.backup.requests.introduce(new UUID(0, 2), 8);
		this.backup.requests.introduce(CLIENT, 9);
		receive(this.backup, 1, 1);
		this.backup.execution.execute(1);
		assertThat(this.backup.replies).hasSize(1);
	}

	@Test
	void otherBackupAcknowledgesWithTheNextTick() {
		receive(this.backup, 1, 2);
		this.backup.normalCase.flush();
		assertThat(this.backup.sent).isEmpty();
		this.backup.normalCase.tick();
		this.backup.normalCase.flush();
		assertThat(this.backup.sent).singleElement().isInstanceOf(PrepareOk.class);
	}

	@Test
	void backupThatThePrimaryWaitsForAcknowledgesAtOnce() {
		receive(this.backup, 1, 2);
		receive(this.backup, 2, Request.PRIMARY);
		this.backup.normalCase.flush();
		assertThat(this.backup.sent).singleElement()
			.isInstanceOfSatisfying(PrepareOk.class,
					(ok) -> assertThat(ok.opNumber()).isEqualTo(this.backup.state.log().opNumber()));
	}

	private void acknowledge(int member) {
		this.primary.normalCase.on(new PrepareOk(header(member), this.primary.state.log().opNumber()));
	}

	private static void request(LoneReplica replica, long requestNumber, int replier) {
		replica.request(new Request(LoneReplica.GROUP, CLIENT, 1, requestNumber, requestNumber - 1, 1,
				Operation.COMMAND, Entries.bytes("x"), replier));
	}

	private static Prepare prepare(LoneReplica replica) {
		replica.normalCase.flush();
		PeerMessage last = replica.sent.get(replica.sent.size() - 1);
		return (Prepare) last;
	}

	private static void receive(LoneReplica replica, long requestNumber, int replier) {
		long opNumber = replica.state.log().opNumber() + 1;
		Entry entry = command(opNumber, CLIENT, 1, requestNumber, 0, "x");
		replica.normalCase.on(new Prepare(header(0), CrashVector.of(0), new Viewstamp(0, 0, opNumber - 1), opNumber,
				List.of(entry), replier));
	}

	private static Header header(int member) {
		return new Header(LoneReplica.GROUP, 0, 0, member, 0);
	}

	private static LoneReplica replica(ReplicaOptions options) {
		LoneReplica replica = new LoneReplica(options);
		replica.executeAll(register(1, CLIENT));
		replica.normalCase.flush();
		for (int i = 0; i < 3; i++) {
			replica.request(new Request(LoneReplica.GROUP, CLIENT, 1, 0, 0, 1, Operation.ACKNOWLEDGE, new byte[0]));
			replica.normalCase.flush();
			replica.executeAll();
		}
		replica.replies.clear();
		replica.sent.clear();
		return replica;
	}

}
