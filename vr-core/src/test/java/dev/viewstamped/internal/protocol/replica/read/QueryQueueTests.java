package dev.viewstamped.internal.protocol.replica.read;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.QueryInProgress;
import dev.viewstamped.internal.protocol.message.QueryRefused;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.EchoService;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link QueryQueue} with a single thread and queries that take 20 ms each.
 */
class QueryQueueTests implements CallClassifier, Network, Time, EchoService, BackgroundExecutor {

	private static final UUID CLIENT = new UUID(0, 1);

	private static final long MILLI = 1_000_000;

	private final List<ClientMessage> replies = new ArrayList<>();

	private final Deque<Runnable> inProgress = new ArrayDeque<>();

	private long nowNanos = MILLI;

	private int evaluations;

	private long lastOrigin;

	private final Replica replica = new Replica(new ReplicaOptions(0, new UUID(0, 9),
			new Configuration(0, List.of(new Member(0, "a"))), true,
			new ReplicaTiming(100 * MILLI, 1000 * MILLI, false),
			new ReplicaLimits(8192, 512, 1 << 19, 8192, 8, 1 << 26, 0, 1 << 16, 2_000_000_000), Checkpointing.never()),
			this, this, new Random(1), this, this, Storage.NONE);

	QueryQueueTests() {
		this.replica.start();
		advance(10);
	}

	@Test
	void retriedQueryIsEvaluatedOnce() {
		query(5, 1, 5000);
		query(5, 1, 4750);
		query(5, 2, 5000);
		query(5, 2, 4750);
		work(10);
		assertThat(this.evaluations).isEqualTo(2);
		assertThat(replies(QueryReply.class)).extracting(QueryReply::queryNumber).containsExactly(1L, 2L);
		query(5, 2, 4500);
		work(1);
		assertThat(this.evaluations).as("its response may be lost").isEqualTo(3);
	}

	@Test
	void queryIsSkippedWhenClientDisconnects() {
		query(5, 1, 5000);
		for (int number = 2; number <= 50; number++) {
			query(6, number, 5000);
		}
		query(5, 51, 5000);
		this.replica.onClientClosed(6);
		work(60);
		assertThat(this.evaluations).isLessThan(5);
		assertThat(replies(QueryReply.class)).extracting(QueryReply::queryNumber).startsWith(1L).endsWith(51L);
	}

	@Test
	void expiredQueryIsSkipped() {
		for (int number = 1; number <= 50; number++) {
			query(5, number, 100);
		}
		work(50);
		assertThat(this.evaluations).isLessThan(10);
	}

	@Test
	void queriesThatWouldMissDeadlineAreRejectedEarly() {
		for (int number = 1; number <= 200; number++) {
			query(5, number, 1000);
		}
		work(20);
		List<QueryRefused> refused = replies(QueryRefused.class);
		assertThat(refused).hasSizeBetween(120, 180)
			.allSatisfy((refusal) -> assertThat(refusal.reason()).isEqualTo(Reason.BUSY));
		work(200);
		assertThat(replies(QueryReply.class)).hasSize(this.evaluations)
			.hasSizeBetween(200 - 20 - refused.size(), 200 - refused.size());
		this.replies.clear();
		query(5, 201, 1000);
		work(1);
		assertThat(replies(QueryReply.class)).as("after the storm").hasSize(1);
	}

	@Test
	void clientIsNotifiedThatQueryIsInProgress() {
		for (int number = 1; number <= 5; number++) {
			query(5, number, 5000);
		}
		advance(30);
		assertThat(replies(QueryInProgress.class)).extracting(QueryInProgress::queryNumber)
			.contains(1L, 2L, 3L, 4L, 5L)
			.hasSizeBetween(5, 10);
	}

	@Test
	void replyIsSentOnLatestClientConnection() {
		query(5, 1, 5000);
		this.replica.onClientClosed(5);
		query(6, 1, 4500);
		work(1);
		assertThat(replies(QueryReply.class)).hasSize(1);
		assertThat(this.lastOrigin).isEqualTo(6);
		assertThat(this.evaluations).isEqualTo(1);
	}

	@Test
	void slowQueriesAfterQuickOnesAreNotAllStartedTogether() {
		for (int number = 1; number <= 500; number++) {
			query(5, number, 5000);
		}
		while (!this.inProgress.isEmpty()) {
			this.inProgress.remove().run();
		}
		advance(200);
		for (int number = 501; number <= 700; number++) {
			query(5, number, 5000);
		}
		assertThat(this.inProgress).hasSizeLessThan(5);
	}

	@Test
	void progressNotificationsStopWhenQueueIsStalled() {
		for (int number = 1; number <= 5; number++) {
			query(5, number, 10_000);
		}
		advance(250);
		this.replies.clear();
		advance(30);
		assertThat(replies(QueryInProgress.class)).extracting(QueryInProgress::queryNumber)
			.contains(1L)
			.doesNotContain(5L);
	}

	@Test
	void queriesThatNeverReturnBlockTheirKindForHalfAMinute() {
		hang(1);
		query(5, 10, 5000);
		assertThat(this.inProgress).isEmpty();
		skipSeconds(31);
		query(5, 11, 5000);
		work(1);
		assertThat(replies(QueryReply.class)).extracting(QueryReply::queryNumber).containsExactly(11L);
	}

	@Test
	void queriesThatNeverReturnAreBoundedUntilSomeDo() {
		List<Runnable> stuck = new ArrayList<>();
		for (int round = 0; round < 40; round++) {
			stuck.addAll(hang(10L * round + 1));
			skipSeconds(31);
		}
		// Each round leaves one query on a thread, and one that waits behind it
		assertThat(stuck).hasSize(2 * (32 + 1));
		stuck.subList(0, 4).forEach(Runnable::run);
		skipSeconds(1);
		assertThat(hang(1000)).isNotEmpty();
	}

	/** Send queries, and return those that have started and now do not end. */
	private List<Runnable> hang(long firstNumber) {
		for (int i = 0; i < 3; i++) {
			query(5, firstNumber + i, 5000);
		}
		List<Runnable> started = List.copyOf(this.inProgress);
		this.inProgress.clear();
		return started;
	}

	private void skipSeconds(int seconds) {
		advance(200 * seconds);
	}

	@Test
	void floodOfOneKindDoesNotStarveAnother() {
		for (int number = 1; number <= 200; number++) {
			query(5, number, 5000);
		}
		this.replica.onClientMessage(5, new QueryRequest(CLIENT, 201, Consistency.STALE, 0, 5000, new byte[1]));
		work(3);
		assertThat(replies(QueryReply.class)).extracting(QueryReply::queryNumber).contains(201L);
	}

	@Override
	public CallClassifier calls() {
		return this;
	}

	@Override
	public boolean hasCommandHandler(byte[] command) {
		return true;
	}

	@Override
	public String nameOf(byte[] call) {
		return call.length + " bytes";
	}

	private <T extends ClientMessage> List<T> replies(Class<T> type) {
		return this.replies.stream().filter(type::isInstance).map(type::cast).toList();
	}

	private void query(long origin, long number, long timeoutMillis) {
		this.replica.onClientMessage(origin,
				new QueryRequest(CLIENT, number, Consistency.STALE, 0, timeoutMillis, new byte[0]));
		this.replica.flush();
	}

	/** Let enough time pass for the given number of queries to run. */
	private void work(int queries) {
		for (int i = 0; i < queries; i++) {
			advance(4);
			Runnable end = this.inProgress.poll();
			if (end != null) {
				end.run();
			}
		}
	}

	private void advance(int ticks) {
		for (int i = 0; i < ticks; i++) {
			this.nowNanos += 5 * MILLI;
			this.replica.tick();
			this.replica.flush();
		}
	}

	@Override
	public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
		this.inProgress.add(() -> {
			this.evaluations++;
			done.accept(work.get());
		});
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		return HandlerResult.deferred(() -> query);
	}

	@Override
	public void send(int memberId, PeerMessage message) {
	}

	@Override
	public void reply(long origin, ClientMessage message) {
		this.replies.add(message);
		this.lastOrigin = origin;
	}

	@Override
	public long monotonicNanos() {
		return this.nowNanos;
	}

	@Override
	public long wallClockNanos() {
		return this.nowNanos;
	}

}
