package dev.viewstamped.internal.protocol.replica.read;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.message.QueryInProgress;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.report.QueueReport;

/**
 * Queue of queries that are too slow for the event loop. Other threads run them a few at
 * a time, in order of arrival. The rest wait in this queue, which deduplicates retries,
 * drops the queries of disconnected clients, and refuses a query early if it cannot run
 * in time.
 */
final class QueryQueue {

	/**
	 * How much work to submit in advance, so that no thread has to wait for the event
	 * loop.
	 */
	private static final long AHEAD_NANOS = 10_000_000;

	private static final int WEIGHT = 8;

	private static final long NANOS_PER_MILLI = 1_000_000;

	private static final long MIN_INTERVAL_NANOS = 1000;

	private static final long STALLED_NANOS = 30_000_000_000L;

	private final ReplicaState state;

	private final ReplyRoutes routes;

	private final BackgroundExecutor background;

	private final SequencedMap<Key, SlowQuery> waiting = new LinkedHashMap<>();

	private final Map<Key, SlowQuery> running = new LinkedHashMap<>();

	/**
	 * Moving average of the interval between query completions while the queue is not
	 * empty.
	 */
	private long intervalNanos = AHEAD_NANOS;

	private long lastEndNanos;

	private long lastKeepAliveNanos;

	QueryQueue(ReplicaState state, ReplyRoutes routes, BackgroundExecutor background) {
		this.state = state;
		this.routes = routes;
		this.background = background;
		this.lastKeepAliveNanos = state.nowNanos();
	}

	/**
	 * Submit a query. If it is already queued or running, only the connection for its
	 * reply is updated.
	 * @param origin the connection to reply to
	 * @param work computes the result
	 * @param done receives the latest origin and the result
	 * @param refused receives the latest origin and the reason if there is no result
	 */
	void add(long origin, QueryRequest request, Supplier<byte[]> work, BiConsumer<Long, byte[]> done,
			BiConsumer<Long, Reason> refused) {
		Key key = new Key(request.client(), request.queryNumber());
		SlowQuery known = this.waiting.getOrDefault(key, this.running.get(key));
		if (known != null) {
			known.origin = origin;
			known.abandoned = false;
			return;
		}
		if (this.waiting.size() >= this.state.limits().maxRequestsInFlight()) {
			refused.accept(origin, Reason.BUSY);
			return;
		}
		this.waiting.put(key, new SlowQuery(origin, work, done, refused, this.state.time().inputNanos(),
				NANOS_PER_MILLI * request.timeoutMillis()));
		dispatch();
	}

	void forget(long origin) {
		this.waiting.values().removeIf((query) -> query.origin == origin);
		this.running.values().forEach((query) -> query.abandoned |= query.origin == origin);
	}

	/**
	 * Notify clients that their queries are in progress, so that they do not retry.
	 * Refuse queries that cannot run in time as busy.
	 */
	void tick() {
		long now = this.state.nowNanos();
		if (now - this.lastKeepAliveNanos < this.state.timing().heartbeatIntervalNanos()) {
			return;
		}
		this.lastKeepAliveNanos = now;
		this.running.forEach((key, query) -> {
			query.abandoned |= query.remainingNanos(now) <= 0;
			sendKeepAlive(key, query);
		});
		// Send waiting clients keep-alives only while queries are completing. Otherwise,
		// let them time out and retry at another replica
		boolean progressing = now - this.lastEndNanos < this.state.timing().viewChangeTimeoutNanos();
		long turnNanos = 0;
		Iterator<Map.Entry<Key, SlowQuery>> queries = this.waiting.entrySet().iterator();
		while (queries.hasNext()) {
			Map.Entry<Key, SlowQuery> next = queries.next();
			if (next.getValue().remainingNanos(now) <= turnNanos + this.intervalNanos) {
				queries.remove();
				next.getValue().refuse(Reason.BUSY);
			}
			else {
				turnNanos += this.intervalNanos;
				if (progressing) {
					sendKeepAlive(next.getKey(), next.getValue());
				}
			}
		}
	}

	QueueReport report() {
		long now = this.state.nowNanos();
		return new QueueReport(this.waiting.size(),
				this.waiting.values().stream().findFirst().map((oldest) -> now - oldest.sinceNanos).orElse(0L), 0);
	}

	boolean isEmpty() {
		return this.running.isEmpty() && this.waiting.isEmpty();
	}

	/** Return whether queries have run for a long time, and nobody waits for them. */
	boolean isStalled() {
		return !this.running.isEmpty() && this.state.nowNanos() - this.lastEndNanos > STALLED_NANOS
				&& this.running.values().stream().allMatch((query) -> query.abandoned);
	}

	/** Return how many queries have a thread. Others may be submitted in advance. */
	int threadCount() {
		return Math.min(this.running.size(), this.background.parallelism());
	}

	void refuseWaiting() {
		this.waiting.values().forEach((query) -> query.refuse(Reason.BUSY));
		this.waiting.clear();
	}

	private void sendKeepAlive(Key key, SlowQuery query) {
		if (!query.abandoned) {
			this.routes.reply(query.origin, new QueryInProgress(key.client, key.queryNumber, 0));
		}
	}

	private void dispatch() {
		while (!this.waiting.isEmpty() && (this.running.size() <= this.background.parallelism()
				|| this.running.size() * this.intervalNanos < AHEAD_NANOS)) {
			Key key = this.waiting.sequencedKeySet().getFirst();
			SlowQuery query = Objects.requireNonNull(this.waiting.remove(key));
			long now = this.state.time().inputNanos();
			if (this.running.size() >= this.background.parallelism()
					&& query.remainingNanos(now) <= (this.running.size() + 2) * this.intervalNanos) {
				query.refuse(Reason.BUSY);
			}
			else if (query.remainingNanos(now) > 0) {
				if (this.running.isEmpty()) {
					this.lastEndNanos = now;
					// Reset the estimate: new queries may be slower or faster
					this.intervalNanos = AHEAD_NANOS;
				}
				dispatch(key, query);
			}
		}
	}

	private void dispatch(Key key, SlowQuery query) {
		this.running.put(key, query);
		this.background.run(query.work, (result) -> {
			completed(key);
			if (!query.abandoned) {
				query.done.accept(query.origin, result);
			}
		}, (_) -> {
			completed(key);
			query.refuse(Reason.NO_PRIMARY);
		});
	}

	private void completed(Key key) {
		long now = this.state.time().inputNanos();
		if (!this.waiting.isEmpty()) {
			// Limit the influence of one slow query or a pause of the process
			long nanos = Math.min(now - this.lastEndNanos, 2 * this.intervalNanos);
			this.intervalNanos = Math.max(MIN_INTERVAL_NANOS,
					this.intervalNanos + (nanos - this.intervalNanos) / WEIGHT);
		}
		this.lastEndNanos = now;
		this.running.remove(key);
		dispatch();
	}

	private record Key(UUID client, long queryNumber) {

	}

	/**
	 * A query and the client that is waiting for its result.
	 */
	private static final class SlowQuery {

		private final Supplier<byte[]> work;

		private final BiConsumer<Long, byte[]> done;

		private final BiConsumer<Long, Reason> refused;

		private final long sinceNanos;

		private final long timeoutNanos;

		private long origin;

		/** Whether the client has stopped waiting. */
		private boolean abandoned;

		private SlowQuery(long origin, Supplier<byte[]> work, BiConsumer<Long, byte[]> done,
				BiConsumer<Long, Reason> refused, long sinceNanos, long timeoutNanos) {
			this.origin = origin;
			this.work = work;
			this.done = done;
			this.refused = refused;
			this.sinceNanos = sinceNanos;
			this.timeoutNanos = timeoutNanos;
		}

		private long remainingNanos(long now) {
			return this.timeoutNanos - (now - this.sinceNanos);
		}

		private void refuse(Reason reason) {
			if (!this.abandoned) {
				this.refused.accept(this.origin, reason);
			}
		}

	}

}
