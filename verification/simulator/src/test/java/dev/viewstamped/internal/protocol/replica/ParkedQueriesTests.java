package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.QueryInProgress;
import dev.viewstamped.internal.protocol.message.QueryRefused;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for long polls that a {@link Replica} holds until the service signals a change.
 */
class ParkedQueriesTests implements Network, Time, EchoService, ChangeSignal {

	private static final UUID CLIENT = new UUID(0, 1);

	private static final long MILLI = 1_000_000;

	private static final int MAX_PARKED = 4;

	private final List<ClientMessage> replies = new ArrayList<>();

	private final Set<Runnable> listeners = new LinkedHashSet<>();

	private long nowNanos = MILLI;

	private boolean changed;

	private boolean isBroken;

	private final Replica replica = new Replica(
			new ReplicaOptions(0, new UUID(0, 9), new Configuration(0, List.of(new Member(0, "a"))), true,
					new ReplicaTiming(100 * MILLI, 1000 * MILLI, false),
					new ReplicaLimits(MAX_PARKED, 512, 1 << 19, MAX_PARKED, 8, 1 << 26, 0, 1 << 16, 2_000_000_000),
					Checkpointing.never()),
			this, this, new Random(1), this, Checkpointing.directExecutor(), Storage.NONE);

	ParkedQueriesTests() {
		this.replica.start();
		advance(50);
	}

	@Test
	void parkedQueryCompletesOnRelevantChange() {
		query(5, 1);
		advance(350);
		assertThat(this.replies).as("so that the client does not retry")
			.hasSizeBetween(3, 4)
			.allMatch(QueryInProgress.class::isInstance);
		this.replies.clear();
		signalChange(false);
		assertThat(this.replies).as("the change was unrelated").isEmpty();
		signalChange(true);
		assertThat(this.replies).singleElement().isInstanceOf(QueryReply.class);
		assertThat(this.listeners).isEmpty();
	}

	@Test
	void parkedQueryCompletesAfterMaximumWait() {
		query(5, 1);
		advance(495);
		assertThat(replies(QueryReply.class)).isEmpty();
		advance(5);
		assertThat(replies(QueryReply.class)).hasSize(1);
		assertThat(this.listeners).isEmpty();
	}

	@Test
	void localQueryLetsAnIdleReplicaSleep() {
		advance(2000);
		query(LOCAL_ORIGIN, 1);
		long longestNanos = 0;
		for (int millis = 5; millis < 500; millis += 5) {
			advance(5);
			longestNanos = Math.max(longestNanos, this.replica.idleNanos(true));
		}
		assertThat(longestNanos).as("longest sleep").isGreaterThan(200 * MILLI);
		assertThat(this.replies).containsExactly(new QueryInProgress(CLIENT, 1, 500));
		advance(5);
		assertThat(replies(QueryReply.class)).hasSize(1);
	}

	@Test
	@Tag("mutation")
	void wakingUpForALocalQueryIsCaught() {
		NaiveRule.replace("(read.isFrom(Network.LOCAL_ORIGIN) || untilNanos", "(untilNanos")
			.isCaughtBy(getClass(), "localQueryLetsAnIdleReplicaSleep", "longest sleep");
	}

	@Test
	void parkedQueryIsDiscardedWhenClientDisconnects() {
		query(5, 1);
		query(6, 2);
		this.replica.onClientClosed(5);
		assertThat(this.listeners).hasSize(1);
		signalChange(true);
		assertThat(replies(QueryReply.class)).extracting(QueryReply::queryNumber).containsExactly(2L);
	}

	@Test
	void queriesAreRefusedWhenTheReplicaHasTooManyOrStops() {
		for (int number = 1; number <= MAX_PARKED + 1; number++) {
			query(5, number);
		}
		assertThat(replies(QueryRefused.class)).extracting(QueryRefused::queryNumber).containsExactly(MAX_PARKED + 1L);
		this.isBroken = true;
		query(5, MAX_PARKED + 2);
		assertThat(replies(QueryRefused.class)).as("refusals after the stop").hasSize(MAX_PARKED + 2);
		assertThat(this.listeners).isEmpty();
	}

	@Test
	@Tag("mutation")
	void leavingQueriesAtAStoppedReplicaIsCaught() {
		NaiveRule.replace("this.protocols.reads.leftView(); return false;", "return false;")
			.isCaughtBy(getClass(), "queriesAreRefusedWhenTheReplicaHasTooManyOrStops", "refusals after the stop");
	}

	private <T extends ClientMessage> List<T> replies(Class<T> type) {
		return this.replies.stream().filter(type::isInstance).map(type::cast).toList();
	}

	private void query(long origin, long number) {
		this.replica.onClientMessage(origin, new QueryRequest(CLIENT, number, Consistency.STALE, 0, 1000, new byte[0]));
		this.replica.flush();
	}

	private void signalChange(boolean relevant) {
		this.changed = relevant;
		List.copyOf(this.listeners).forEach(Runnable::run);
		this.replica.flush();
	}

	private void advance(int millis) {
		for (int i = 0; i < millis; i += 5) {
			this.nowNanos += 5 * MILLI;
			this.replica.tick();
			this.replica.flush();
		}
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		if (this.isBroken) {
			throw new IllegalStateException("broken");
		}
		return this.changed ? HandlerResult.of(query) : HandlerResult.provisional(query, this, 5000);
	}

	@Override
	public void subscribe(Runnable listener) {
		this.listeners.add(listener);
	}

	@Override
	public void unsubscribe(Runnable listener) {
		this.listeners.remove(listener);
	}

	@Override
	public void send(int memberId, PeerMessage message) {
	}

	@Override
	public void reply(long origin, ClientMessage message) {
		this.replies.add(message);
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
