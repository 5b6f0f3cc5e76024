package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReadToken;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.spi.LocalQuery;
import org.junit.jupiter.api.Test;

import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

/**
 * Tests for {@link LocalReads}. The test plays the role of the protocol.
 */
@SuppressWarnings("NullAway")
class LocalReadsTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private final ServiceReplica local = new ServiceReplica((state) -> this.numbers = new Numbers(state));

	private final ServiceReplica primary = new ServiceReplica(Numbers::new);

	private final Protocol protocol = new Protocol();

	private final VrOperations vr = this.local.template(this.protocol, TIMEOUT, true);

	private Numbers numbers;

	private long opNumber;

	@Test
	void laterCommandsDoNotAffectARead() {
		commit(1);
		assertThat(this.vr.<Integer>read(() -> {
			CompletableFuture.runAsync(() -> commit(2)).join();
			return value();
		})).isEqualTo(1);
		assertThat(this.vr.read(this::value)).isEqualTo(2);
	}

	@Test
	void linearizableAndLeaseReadsAlwaysAskTheProtocol() {
		this.vr.read(this::value);
		this.vr.read(this::value);
		this.vr.read(ReadOptions.lease(), this::value);
		assertThat(this.protocol.queries).containsExactly("LINEARIZABLE 0", "LINEARIZABLE 0", "LEASE 0");
	}

	@Test
	void staleAndCausalReadsReuseASnapshotUntilTheStateChanges() {
		commit(1);
		QueryResult<Integer> first = this.vr.readForResult(ReadOptions.stale(), this::value);
		assertThat(first).isEqualTo(new QueryResult<>(1, 1, token(1)));
		assertThat(this.vr.readForResult(ReadOptions.stale(), this::value)).isEqualTo(first);
		assertThat(this.vr.readForResult(ReadOptions.causalAfter(first.token()), this::value)).isEqualTo(first);
		assertThat(this.vr.read(ReadOptions.causalAfter(ReadToken.NOTHING_SEEN.encode()), this::value)).isEqualTo(1);
		assertThat(this.protocol.queries).hasSize(1);
		commit(2);
		assertThat(this.vr.read(ReadOptions.stale(), this::value)).isEqualTo(2);
	}

	@Test
	void snapshotIsNotReusedAfterARestoreOrAStop() {
		commit(1);
		this.vr.read(this::value);
		this.local.service().restore(0, Snapshot.EMPTY);
		assertThat(this.vr.read(ReadOptions.stale(), this::value)).isZero();
		this.local.service().stopped();
		assertThat(this.local.service().snapshots().latest()).isNull();
	}

	@Test
	void snapshotIsNotReusedAfterTimeHasAdvanced() {
		this.vr.read(this::value);
		this.local.service().reached(1000, Versions.FIRST);
		assertThat(this.local.service().snapshots().latest()).isNull();
	}

	@Test
	void noSnapshotIsKeptUnlessAReadAsksForOne() {
		commit(1);
		this.vr.query(new Get());
		assertThat(this.local.service().snapshots().latest()).isNull();
	}

	@Test
	void causalReadWaitsForItsToken() {
		commit(1);
		this.vr.read(this::value);
		this.protocol.missing = 2;
		assertThat(this.vr.read(ReadOptions.causalAfter(token(2)), this::value)).isEqualTo(2);
	}

	@Test
	void tokenOfAnotherGroupIsRejected() {
		commit(1);
		this.vr.read(this::value);
		ReadOptions foreign = ReadOptions.causalAfter(new ReadToken(new UUID(7, 7), 0, 1).encode());
		assertThatIllegalArgumentException().isThrownBy(() -> this.vr.read(foreign, this::value))
			.withMessageContaining("belongs to group");
	}

	@Test
	void forwardedReadWaitsUntilTheLocalReplicaHasCaughtUp() {
		commit(1);
		this.protocol.missing = 2;
		this.protocol.forwards = true;
		assertThat(this.vr.readForResult(ReadOptions.linearizable(), this::value))
			.isEqualTo(new QueryResult<>(2, 2, token(2)));
		assertThat(this.protocol.queries).containsExactly("LINEARIZABLE 0", "STALE 2");
	}

	@Test
	void replyToARetransmissionIsNotTakenForThePositionOfTheSnapshot() {
		commit(1);
		this.protocol.missing = 2;
		this.protocol.losesFirstReply = true;
		assertThat(this.vr.readForResult(ReadOptions.linearizable(), this::value))
			.isEqualTo(new QueryResult<>(2, 2, token(2)));
	}

	@Test
	void readDoesNotRunWithoutASnapshot() {
		this.protocol.failure = new ReplicaUnavailableException("No quorum");
		assertThatThrownBy(() -> this.vr.read(() -> fail("The read ran"))).isSameAs(this.protocol.failure);
	}

	@Test
	void exceptionPropagatesAndNothingStaysOnTheThread() {
		RuntimeException failure = new ArithmeticException();
		assertThatThrownBy(() -> this.vr.read(() -> {
			throw failure;
		})).isSameAs(failure);
		assertThatIllegalStateException().isThrownBy(this::value).withMessageContaining("VrOperations.read");
		assertThat(this.vr.query(new Get())).isZero();
	}

	@Test
	void readCannotChangeTheStateOrSendCalls() {
		assertThatIllegalStateException().isThrownBy(() -> this.vr.read(() -> this.numbers.set(new Set(1))))
			.withMessageContaining("cannot be changed inside a query or read");
		assertThatIllegalStateException().isThrownBy(() -> this.vr.read(() -> this.vr.execute(new Set(1))))
			.withMessageContaining("'Set' cannot be sent inside VrOperations.read");
		assertThatIllegalStateException().isThrownBy(() -> this.vr.read(() -> this.vr.query(new Get())))
			.withMessageContaining("'Get' cannot be sent inside VrOperations.read");
	}

	@Test
	void nestedReadJoins() {
		commit(1);
		this.vr.read(() -> {
			CompletableFuture.runAsync(() -> commit(2)).join();
			assertThat(this.vr.read(this::value)).isEqualTo(1);
			assertThat(this.vr.readForResult(ReadOptions.stale(), this::value).token()).isEqualTo(token(1));
			return value();
		});
		assertThat(this.protocol.queries).hasSize(1);
	}

	@Test
	void readInsideAHandlerSeesWhatTheHandlerSees() {
		this.numbers.afterSet = () -> {
			assertThatIllegalStateException().isThrownBy(() -> this.vr.readForResult(ReadOptions.stale(), this::value))
				.withMessageContaining("has no token");
			assertThatIllegalStateException().isThrownBy(() -> this.vr.read(() -> this.vr.query(new OwnGet())))
				.withMessageContaining("would deadlock");
			return this.vr.read(this::value);
		};
		assertThat(this.local.<Integer>run(1, new Set(5))).isEqualTo(5);
		assertThat(this.protocol.queries).isEmpty();
	}

	@Test
	void libraryCallsInsideAReadHaveTheirOwnState() {
		commit(1);
		this.vr.read(ReadOptions.stale(), () -> {
			this.vr.execute(new OwnSet(2));
			assertThat(this.vr.query(new OwnGet())).isEqualTo(2);
			assertThat(value()).isEqualTo(1);
			return null;
		});
	}

	@Test
	void localQueryRunsOnTheCallersThreadUnlessTheReplicaIsBehind() {
		commit(1);
		assertThat(this.vr.query(new OwnGet())).isEqualTo(1);
		assertThat(this.numbers.thread).isSameAs(Thread.currentThread());
		this.protocol.missing = 2;
		this.protocol.forwards = true;
		assertThat(this.vr.query(new OwnGet())).isEqualTo(2);
		assertThat(this.opNumber).isEqualTo(1);
	}

	@Test
	void localQueryFailsLikeAQuery() {
		commit(-1);
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.vr.query(new OwnGet()))
			.withCauseInstanceOf(IllegalStateException.class);
	}

	@Test
	void clientSendsLocalQueriesAndCannotRead() {
		VrOperations client = this.local.template(this.protocol, TIMEOUT, false);
		assertThat(client.query(new OwnGet())).isZero();
		assertThat(this.numbers.thread).isNotSameAs(Thread.currentThread());
		assertThatIllegalStateException().isThrownBy(() -> client.read(this::value))
			.withMessageContaining("vr.mode is 'client'");
	}

	private int value() {
		return this.numbers.value.get();
	}

	private void commit(int value) {
		this.local.run(++this.opNumber, new Set(value));
	}

	private static String token(long opNumber) {
		return new ReadToken(FakeVrClient.GROUP, 0, opNumber).encode();
	}

	record Set(int value) implements Command<Integer> {

	}

	record Get() implements Query<Integer> {

	}

	record OwnSet(int value) implements Command<Void> {

	}

	record OwnGet() implements LocalQuery<Integer> {

	}

	static class Numbers {

		final ReplicatedValue<Integer> value;

		Supplier<Integer> afterSet = () -> 0;

		Thread thread;

		Numbers(ReplicatedState state) {
			this.value = state.value("value", Integer.class, 0);
		}

		@ReplicatedCommand
		int set(Set command) {
			this.value.set(command.value());
			return this.afterSet.get();
		}

		@ReplicatedQuery
		int get(Get query) {
			return this.value.get();
		}

		@ReplicatedCommand("vr.test.set")
		void set(OwnSet command) {
			this.value.set(command.value());
		}

		@ReplicatedQuery("vr.test.get")
		int get(OwnGet query) {
			this.thread = Thread.currentThread();
			Assert.state(this.value.get() >= 0, "negative");
			return this.value.get();
		}

	}

	/**
	 * Serves calls on another thread, as the event loop does.
	 */
	private final class Protocol implements VrClient {

		final List<String> queries = new ArrayList<>();

		/** The value of a committed command that the local replica has not applied. */
		Integer missing;

		boolean forwards;

		boolean losesFirstReply;

		VrException failure;

		@Override
		public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
			return onLoop(() -> FakeVrClient
				.reply(LocalReadsTests.this.local.commit(++LocalReadsTests.this.opNumber, command)));
		}

		@Override
		public CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber,
				Duration timeout) {
			this.queries.add(consistency + " " + afterOpNumber);
			return (this.failure != null) ? CompletableFuture.failedFuture(this.failure)
					: onLoop(() -> serve(query, consistency, afterOpNumber));
		}

		private QueryReply serve(byte[] query, Consistency consistency, long afterOpNumber) {
			if (this.forwards && consistency != Consistency.STALE) {
				LocalReadsTests.this.primary.run(LocalReadsTests.this.opNumber + 1, new Set(this.missing));
				return answer(LocalReadsTests.this.primary, query.clone(), LocalReadsTests.this.opNumber + 1);
			}
			if (this.losesFirstReply) {
				LocalReadsTests.this.local.service().answer(query, Long.MAX_VALUE);
			}
			if (this.losesFirstReply || afterOpNumber > LocalReadsTests.this.opNumber) {
				this.losesFirstReply = false;
				commit(this.missing);
			}
			return answer(LocalReadsTests.this.local, query, LocalReadsTests.this.opNumber);
		}

		private QueryReply answer(ServiceReplica replica, byte[] query, long applied) {
			HandlerResult answer = replica.service().answer(query, Long.MAX_VALUE);
			return FakeVrClient.queryReply(FakeVrClient.GROUP, applied,
					(answer.result() != null) ? answer.result() : answer.work().get());
		}

		private <T> CompletableFuture<T> onLoop(Supplier<T> work) {
			return CompletableFuture.supplyAsync(work, (task) -> new Thread(task).start());
		}

	}

}
