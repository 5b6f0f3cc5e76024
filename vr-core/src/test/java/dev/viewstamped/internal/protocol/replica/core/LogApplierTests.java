package dev.viewstamped.internal.protocol.replica.core;

import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Evicted;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Reply.Outcome;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.LoneReplica;
import dev.viewstamped.internal.protocol.replica.session.ClientTableEntry;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.replica.Entries.command;
import static dev.viewstamped.internal.protocol.replica.Entries.register;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LogApplier} with logs that a correct primary rarely or never produces.
 * The result of applying a log must not depend on which primary wrote it.
 */
class LogApplierTests {

	private static final UUID A = new UUID(0, 1);

	private static final UUID B = new UUID(0, 2);

	private static final UUID C = new UUID(0, 3);

	private final LoneReplica replica = new LoneReplica(0);

	/**
	 * Later entries were computed from the state that each earlier entry produces.
	 */
	@Test
	void everyCommittedEntryIsApplied() {
		this.replica.applyAll(register(1, A), command(2, A, 1, 1, 0, "x"), command(3, A, 1, 2, 1, "y"),
				command(4, A, 1, 1, 0, "again"), command(5, B, 4, 1, 0, "unknown"));
		assertThat(this.replica.applied).containsExactly("x", "y", "again", "unknown");
		assertThat(this.replica.replies).hasSize(4).last().isEqualTo(new Evicted(LoneReplica.GROUP, B, 4));
		assertThat(session(A, 1).find(1)).isNull();
	}

	@Test
	void slowCommandsYieldToEventLoop() {
		this.replica.nanosPerCommand = 15_000_000;
		this.replica.append(register(1, A), command(2, A, 1, 1, 0, "x"), command(3, A, 1, 2, 0, "y"),
				command(4, A, 1, 3, 0, "z"));
		this.replica.state.commit(4);
		assertThat(this.replica.applier.applyCommitted(100)).isTrue();
		assertThat(this.replica.applied).containsExactly("x", "y");
		assertThat(this.replica.applier.applyCommitted(100)).isFalse();
		assertThat(this.replica.applied).containsExactly("x", "y", "z");
	}

	@Test
	void messagesAreFlushedBeforeCommandsAreApplied() {
		this.replica.applyAll(register(1, A), command(2, A, 1, 1, 0, "x"), command(3, A, 1, 2, 0, "y"));
		this.replica.applyAll();
		this.replica.applyAll(command(4, A, 1, 3, 0, "z"));
		assertThat(this.replica.appliedAtFlush).containsExactly(0, 2);
	}

	/**
	 * The primary that accepted the request had a larger window.
	 */
	@Test
	void requestBeyondLocalWindowIsApplied() {
		this.replica.applyAll(register(1, A), command(2, A, 1, Entries.WINDOW + 1, 0, "z"),
				command(3, A, 1, Entries.WINDOW, 0, "y"));
		assertThat(this.replica.applied).containsExactly("z", "y");
	}

	/**
	 * A faulty or malicious client harms only itself.
	 */
	@Test
	void maximumRequestNumbersAreHarmless() {
		long max = Long.MAX_VALUE;
		this.replica.applyAll(register(1, A), command(2, A, 1, 1, 0, "x"), Entries.acknowledge(3, A, 1, max - 1),
				command(4, A, 1, max, max - Entries.WINDOW, "y"), command(5, A, 1, max, max, "z"));
		assertThat(this.replica.applied).containsExactly("x", "y", "z");
		assertThat(session(A, 1).replyBytes()).isZero();
		assertThat(session(A, 1).isBeyondWindow(Entries.WINDOW, max, 0)).isFalse();
	}

	@Test
	void acknowledgementInEntryAdvancesWindowForThatEntry() {
		this.replica.applyAll(register(1, A), command(2, A, 1, Entries.WINDOW + 2, 2, "x"));
		assertThat(this.replica.applied).containsExactly("x");
		assertThat(session(A, 1).isFinished(2)).isTrue();
	}

	@Test
	void repeatedRegistrationReturnsExistingSession() {
		this.replica.applyAll(register(1, A), command(2, A, 1, 1, 0, "x"), register(3, A), command(4, A, 1, 2, 0, "y"));
		assertReply(0, 0, 1, Outcome.EXECUTED, "");
		assertReply(2, 0, 1, Outcome.EXECUTED, "");
		assertThat(this.replica.applied).containsExactly("x", "y");
		assertThat(this.replica.applier.clientTable().size()).isEqualTo(1);
	}

	@Test
	void registrationIsRejectedWhenClientTableIsFull() {
		this.replica.applyAll(register(1, A), register(2, B), register(3, C));
		assertReply(2, 0, 3, Outcome.TOO_MANY_SESSIONS, "");
		assertThat(this.replica.applier.clientTable().find(C)).isNull();
	}

	@Test
	void clientIsNotifiedOfSessionEviction() {
		this.replica.applyAll(register(1, A), register(2, B), command(3, A, 1, 1, 0, "x"), register(4, A));
		this.replica.append(command(5, A, 1, 2, 0, "y"), command(6, A, 1, 3, 0, "z"), register(7, C));
		this.replica.append(command(8, B, 2, 1, 0, "gone"));
		this.replica.becameNormal();
		assertThat(this.replica.applier.inFlight().isKnown(2, 1)).isTrue();
		this.replica.replies.clear();
		this.replica.applyAll();
		assertThat(this.replica.applied).containsExactly("x", "y", "z", "gone");
		assertThat(this.replica.applier.clientTable().find(B)).isNull();
		assertThat(this.replica.replies).hasSize(4).last().isEqualTo(new Evicted(LoneReplica.GROUP, B, 2));
		assertThat(this.replica.applier.inFlight().isKnown(2, 1)).isFalse();
	}

	@Test
	void evictionClearsInFlightRequestsOfClient() {
		this.replica.applyAll(register(1, A), register(2, B), command(3, A, 1, 1, 0, "x"), command(4, A, 1, 2, 0, "y"),
				command(5, A, 1, 3, 0, "z"));
		this.replica.append(command(6, A, 1, 4, 3, "w"), register(7, C), command(8, B, 2, 1, 0, "gone"));
		this.replica.becameNormal();
		InFlightRequests inFlight = this.replica.applier.inFlight();
		assertThat(inFlight.isKnown(2, 1)).isTrue();
		this.replica.state.commit(7);
		this.replica.applier.applyCommitted(10);
		assertThat(this.replica.applier.clientTable().find(B)).isNull();
		assertThat(inFlight.isKnown(2, 1)).isFalse();
	}

	@Test
	void backupAppliesSameEntriesWithoutReplying() {
		LoneReplica backup = new LoneReplica(1);
		Entry[] log = { register(1, A), command(2, A, 1, 2, 0, "y"), register(3, A), command(4, A, 1, 9, 0, "far"),
				command(5, A, 1, 1, 0, "x"), command(6, A, 1, 3, 1, "w"), command(7, B, 1, 1, 0, "z") };
		for (Entry entry : log) {
			this.replica.applyAll(entry);
		}
		backup.applyAll(log);
		assertThat(this.replica.replies).hasSize(7);
		assertThat(backup.replies).isEmpty();
		assertThat(backup.sent).isEmpty();
		assertThat(backup.applied).isEqualTo(this.replica.applied).containsExactly("y", "far", "x", "w", "z");
		ClientTableEntry session = session(A, 1);
		ClientTableEntry same = Objects.requireNonNull(backup.applier.clientTable().find(A, 1));
		assertThat(same.lastOpNumber()).isEqualTo(session.lastOpNumber()).isEqualTo(6);
		assertThat(same.replyBytes()).isEqualTo(session.replyBytes()).isEqualTo(8);
		for (long n = 1; n <= 9; n++) {
			assertThat(same.isFinished(n)).isEqualTo(session.isFinished(n)).isEqualTo(n == 1);
			assertThat(same.find(n)).usingRecursiveComparison().isEqualTo(session.find(n));
		}
	}

	@Test
	void uncommittedEntriesAreNotApplied() {
		this.replica.append(register(1, A), command(2, A, 1, 1, 0, "x"), command(3, A, 1, 2, 0, "y"));
		this.replica.state.commit(2);
		assertThat(this.replica.applier.applyCommitted(1)).isTrue();
		assertThat(this.replica.applied).isEmpty();
		assertThat(this.replica.applier.applyCommitted(5)).isFalse();
		assertThat(this.replica.applied).containsExactly("x");
		assertThat(this.replica.applier.appliedNumber()).isEqualTo(2);
	}

	@Test
	void loggedRequestsAreInFlightUntilApplied() {
		this.replica.applyAll(register(1, A));
		this.replica.append(command(2, A, 1, 1, 0, "x"), command(3, A, 1, 2, 0, "y"), register(4, B));
		this.replica.state.commit(2);
		this.replica.becameNormal();
		InFlightRequests inFlight = this.replica.applier.inFlight();
		assertThat(inFlight.isKnown(1, 1)).isTrue();
		assertThat(inFlight.isKnown(1, 2)).isTrue();
		assertThat(inFlight.isRegistering(A)).isFalse();
		assertThat(inFlight.isRegistering(B)).isTrue();
		this.replica.applyAll();
		assertThat(inFlight.isKnown(1, 1)).isFalse();
		assertThat(inFlight.isKnown(1, 2)).isFalse();
		assertThat(inFlight.isRegistering(B)).isFalse();
	}

	@Test
	void discardedEntriesAreNoLongerInFlight() {
		this.replica.append(register(1, A), command(2, A, 1, 1, 0, "x"), register(3, B));
		this.replica.becameNormal();
		this.replica.state.log().replaceAfter(1, List.of());
		this.replica.becameNormal();
		InFlightRequests inFlight = this.replica.applier.inFlight();
		assertThat(inFlight.isKnown(1, 1)).isFalse();
		assertThat(inFlight.isRegistering(B)).isFalse();
		assertThat(inFlight.isRegistering(A)).isTrue();
	}

	@Test
	void requestIsNotMistakenForAnotherInFlightRequest() {
		InFlightRequests inFlight = new InFlightRequests();
		inFlight.add(command(2, A, 1, 1, 0, "x"));
		for (long other = 2; other <= 20; other++) {
			assertThat(inFlight.isKnown(1, other)).isFalse();
		}
		assertThat(inFlight.isKnown(2, 1)).isFalse();
		for (long n = 2; n <= Entries.WINDOW; n++) {
			inFlight.add(command(n + 1, A, 1, n, 0, "x"));
		}
		for (long n = 1; n <= Entries.WINDOW; n++) {
			assertThat(inFlight.isKnown(1, n)).isTrue();
		}
		inFlight.applied(command(2, A, 1, 1, 0, "x"));
		assertThat(inFlight.isKnown(1, 1)).isFalse();
		assertThat(inFlight.isKnown(1, 2)).isTrue();
	}

	private ClientTableEntry session(UUID client, long session) {
		return Objects.requireNonNull(this.replica.applier.clientTable().find(client, session));
	}

	private void assertReply(int index, long requestNumber, long opNumber, Outcome outcome, String result) {
		ClientMessage message = this.replica.replies.get(index);
		assertThat(message).isInstanceOfSatisfying(Reply.class, (reply) -> {
			assertThat(reply.requestNumber()).isEqualTo(requestNumber);
			assertThat(reply.viewstamp().opNumber()).isEqualTo(opNumber);
			assertThat(reply.outcome()).isEqualTo(outcome);
			assertThat(Entries.text(reply.result())).isEqualTo(result);
		});
	}

}
