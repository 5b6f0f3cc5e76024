package dev.viewstamped.internal.protocol.replica.read;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.QueryInProgress;
import dev.viewstamped.internal.protocol.message.QueryRefused;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;
import dev.viewstamped.internal.protocol.replica.normal.ClientRequests;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.report.QueueReport;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;

/**
 * Serves the queries that clients send to this replica. The event loop fixes the state
 * that a query sees, between two commands. A slow query then runs against that state on
 * another thread.
 */
public final class ClientReads {

	private static final long NANOS_PER_MILLI = 1_000_000;

	/** With this many queries that have not returned, no further queue is replaced. */
	private static final int MAX_STALLED_QUERIES = 32;

	private final ReplicaState state;

	private final LogApplier applier;

	private final ReplyRoutes routes;

	private final ClientRequests requests;

	private final Reads reads;

	private final Releases releases;

	private final BackgroundExecutor background;

	/** One queue for each kind of query, so that a slow kind delays only itself. */
	private final Map<String, QueryQueue> queues = new LinkedHashMap<>();

	/** The queues that were replaced, until their queries return. */
	private final List<QueryQueue> stalled = new ArrayList<>();

	/** How often this replica has refused a query as busy. */
	private long refusals;

	public ClientReads(ReplicaState state, LogApplier applier, ReplyRoutes routes, ClientRequests requests, Reads reads,
			Releases releases, BackgroundExecutor background) {
		this.state = state;
		this.applier = applier;
		this.routes = routes;
		this.requests = requests;
		this.reads = reads;
		this.releases = releases;
		this.background = background;
	}

	public void on(long origin, QueryRequest request) {
		// A witness refuses queries. The exception is a witness that keeps the state,
		// which serves queries from its own process so that it can write a backup file
		MemberKind kind = this.state.kind();
		if (kind.isWitness() && !(kind.keepsState() && origin == Network.LOCAL_ORIGIN)) {
			refuse(origin, request, Reason.NO_PRIMARY);
		}
		else {
			this.reads.on(new ClientRead(origin, request));
		}
	}

	/**
	 * Drop the queries of a client whose connection was closed.
	 */
	public void forget(long origin) {
		this.reads.forget(origin);
		this.queues.values().forEach((queue) -> queue.forget(origin));
	}

	public void tick() {
		this.queues.values().forEach(QueryQueue::tick);
		this.queues.values().removeIf(this::setAsideIfStalled);
	}

	/**
	 * Give up a queue whose queries do not return, so that later ones of its kind get new
	 * threads. What they wait for, such as a database, may be available again.
	 */
	private boolean setAsideIfStalled(QueryQueue queue) {
		if (!queue.isStalled()) {
			return false;
		}
		this.stalled.removeIf(QueryQueue::isEmpty);
		if (this.stalled.stream().mapToInt(QueryQueue::threadCount).sum() >= MAX_STALLED_QUERIES) {
			return false;
		}
		queue.refuseWaiting();
		this.stalled.add(queue);
		return true;
	}

	/**
	 * Return how long the event loop may sleep before it must call {@link #tick()}.
	 */
	public long idleNanos() {
		return this.queues.values().stream().allMatch(QueryQueue::isEmpty) ? this.reads.idleNanos() : 0;
	}

	public QueueReport report() {
		return this.queues.values()
			.stream()
			.map(QueryQueue::report)
			.reduce(new QueueReport(0, 0, this.refusals), QueueReport::plus);
	}

	private QueryQueue queueFor(QueryRequest request) {
		return this.queues.computeIfAbsent(this.applier.calls().nameOf(request.payload()),
				(_) -> new QueryQueue(this.state, this.routes, this.background.forQueries()));
	}

	private void reply(long origin, QueryRequest request, long epoch, long view, long opNumber, byte[] result) {
		if (result.length > QueryReply.MAX_RESULT_BYTES) {
			refuse(origin, request, Reason.TOO_LARGE);
		}
		else {
			this.routes.reply(origin, new QueryReply(this.state.groupId(), request.client(), request.queryNumber(),
					epoch, view, opNumber, result));
		}
	}

	private void refuse(long origin, QueryRequest request, Reason reason) {
		this.refusals += reason.isBusy() ? 1 : 0;
		this.routes.reply(origin, new QueryRefused(request.client(), request.queryNumber(), reason));
	}

	/**
	 * A query whose client is waiting for the result.
	 */
	private final class ClientRead implements PendingRead {

		private final long origin;

		private final QueryRequest request;

		private final long sinceNanos = ClientReads.this.state.nowNanos();

		/**
		 * The applied op-number when the query first ran, or 0 until then. If the query
		 * has to wait for transactions, it waits only for locks taken up to this
		 * op-number.
		 */
		private long sinceOpNumber;

		ClientRead(long origin, QueryRequest request) {
			this.origin = origin;
			this.request = request;
		}

		@Override
		public Consistency consistency() {
			return this.request.consistency();
		}

		@Override
		public long afterOpNumber() {
			return this.request.afterOpNumber();
		}

		@Override
		public boolean waitsIndefinitely() {
			return consistency() == Consistency.LINEARIZABLE || consistency() == Consistency.LEASE;
		}

		@Override
		public boolean isFrom(long other) {
			return this.origin == other;
		}

		@Override
		public void answer() {
			if (needsAnotherRelease()) {
				refuse(Reason.NO_PRIMARY);
				return;
			}
			if (this.sinceOpNumber == 0 && consistency() != Consistency.STALE) {
				this.sinceOpNumber = ClientReads.this.applier.appliedNumber();
			}
			HandlerResult answer = ClientReads.this.applier.query(this.request.payload(), this.sinceOpNumber);
			if (answer == null) {
				refuse(Reason.NO_PRIMARY);
				return;
			}
			long epoch = ClientReads.this.state.epoch();
			long view = ClientReads.this.state.view();
			long opNumber = ClientReads.this.applier.appliedNumber();
			byte[] immediateResult = answer.result();
			Supplier<byte[]> work = answer.work();
			ChangeSignal signal = answer.signal();
			long untilNanos = this.sinceNanos + NANOS_PER_MILLI * waitMillis(answer);
			if (signal != null && untilNanos - ClientReads.this.state.nowNanos() > 0) {
				ClientReads.this.reads.park(this, signal, untilNanos);
			}
			else if (immediateResult != null) {
				reply(this.origin, this.request, epoch, view, opNumber, immediateResult);
			}
			else if (work != null) {
				queueFor(this.request).add(this.origin, this.request, work,
						(to, result) -> reply(to, this.request, epoch, view, opNumber, result),
						(to, reason) -> ClientReads.this.refuse(to, this.request, reason));
			}
		}

		/**
		 * Return whether the client should retry at another replica, because this one
		 * lacks the handler, or has a release that the group keeps out of service.
		 */
		private boolean needsAnotherRelease() {
			CallClassifier calls = ClientReads.this.applier.calls();
			if (!calls.canUseState() && this.origin != Network.LOCAL_ORIGIN && !ClientReads.this.state.isPrimary()) {
				return true;
			}
			return !calls.hasQueryHandler(this.request.payload()) && ClientReads.this.releases.mayBeNewerElsewhere();
		}

		/**
		 * Return how long to park the query. The result must arrive before the client
		 * times out.
		 */
		private long waitMillis(HandlerResult answer) {
			return Math.min(answer.waitMillis(), this.request.timeoutMillis() / 2);
		}

		@Override
		public void sendKeepAlive(long silenceNanos) {
			ClientReads.this.routes.reply(this.origin, new QueryInProgress(this.request.client(),
					this.request.queryNumber(), silenceNanos / NANOS_PER_MILLI));
		}

		/**
		 * Forward the query to the primary, or refuse it. Stale queries are never
		 * forwarded, because their results are monotonic only while the same replica
		 * serves them.
		 */
		@Override
		public void forwardToPrimary() {
			if (consistency() != Consistency.STALE && ClientReads.this.requests.canForward(this.origin)) {
				ClientReads.this.requests.forward(this.origin, this.request);
			}
			else {
				refuse(Reason.NO_PRIMARY);
			}
		}

		@Override
		public void refuse(Reason reason) {
			ClientReads.this.refuse(this.origin, this.request, reason);
		}

	}

}
