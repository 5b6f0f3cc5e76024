package dev.viewstamped.internal.io.runtime;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.client.Completion;
import dev.viewstamped.internal.protocol.client.QueryCall;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.port.ReadableState;
import dev.viewstamped.internal.protocol.replica.port.StateRead;
import dev.viewstamped.internal.protocol.replica.port.Time;
import org.jspecify.annotations.Nullable;

/**
 * Thread-safe client that passes calls to the session on the event loop, and results
 * back. Callers in the process of a replica answer quick queries themselves, from the
 * state that is open, or from one that the loop finds for them.
 */
final class LoopClient implements VrClient {

	private static final Duration LONGEST = Duration.ofDays(1);

	/**
	 * So much earlier a call ends that its caller has the outcome within the time-out,
	 * even on a machine that is busy.
	 */
	private static final long MAX_LEAD_NANOS = Duration.ofMillis(250).toNanos();

	private static final int LEADS_PER_TIMEOUT = 20;

	/**
	 * A caller whose continuation asks the next query would never come to an end of its
	 * stack, nor let anybody else have its thread, if all futures were complete at once.
	 * One in so many is not; which ones looks random, so that no pattern of queries keeps
	 * a chain to the others.
	 */
	private static final int QUERIES_PER_COMPLETION = 32;

	/** Only the ordinary way ends queries on time. */
	private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(1);

	private final EventLoop<LoopEvent> loop;

	private final @Nullable CompletionThreads threads;

	private final LoopClient waiting;

	private final Time time;

	private final Predicate<LoopEvent.Call> mailbox;

	private final LatestState present;

	private final ThreadLocal<SplittableRandom> draws = ThreadLocal.withInitial(() -> new SplittableRandom(1));

	/**
	 * Create a client.
	 * @param loop the loop that has the session
	 * @param threads where futures are completed that something may depend on
	 * @param time the clock
	 * @param mailbox takes a call for the loop, or says that it has no room
	 * @param present what the replica in this process, if any, leaves to callers
	 */
	LoopClient(EventLoop<LoopEvent> loop, CompletionThreads threads, Time time, Predicate<LoopEvent.Call> mailbox,
			LatestState present) {
		this.loop = loop;
		this.threads = threads;
		this.time = time;
		this.mailbox = mailbox;
		this.present = present;
		this.waiting = new LoopClient(this);
	}

	/** A client whose futures nothing depends on, so that the loop completes them. */
	private LoopClient(LoopClient client) {
		this.loop = client.loop;
		this.threads = null;
		this.time = client.time;
		this.mailbox = client.mailbox;
		this.present = client.present;
		this.waiting = this;
	}

	@Override
	public LoopClient waiting() {
		return this.waiting;
	}

	@Override
	public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
		return put(new PendingCall<>(command.length, deadline(timeout), new CompletableFuture<>(), Function.identity(),
				(session, replica, nanos, call) -> session.submit(command, nanos, call)));
	}

	@Override
	public <A> CompletableFuture<A> query(QueryCall<A> question, Consistency consistency, long afterOpNumber,
			Duration timeout) {
		ReadableState open = this.present.find(consistency, afterOpNumber);
		A answer = (open != null) ? question.ask(open) : null;
		CompletableFuture<A> future = new CompletableFuture<>();
		if (answer == null) {
			long deadlineNanos = deadline(timeout);
			return (open == null && isLeftToCaller(question, consistency, afterOpNumber, timeout))
					? read(question, consistency, deadlineNanos, future)
					: ask(question, consistency, afterOpNumber, deadlineNanos, future);
		}
		if (this.threads != null && this.draws.get().nextInt(QUERIES_PER_COMPLETION) == 0) {
			this.threads.execute(() -> future.complete(answer));
		}
		else {
			future.complete(answer);
		}
		return future;
	}

	private static boolean isLeftToCaller(QueryCall<?> question, Consistency consistency, long afterOpNumber,
			Duration timeout) {
		boolean fresh = consistency == Consistency.LINEARIZABLE || consistency == Consistency.LEASE;
		return fresh && afterOpNumber == 0 && timeout.compareTo(SHORTEST_TIMEOUT) >= 0 && question.isLeftToCallers();
	}

	/** The query need not be written for that. */
	private <A> CompletableFuture<A> read(QueryCall<A> question, Consistency consistency, long deadlineNanos,
			CompletableFuture<A> future) {
		StateRead read = new CallerRead<>(question, consistency, deadlineNanos, future);
		return put(new PendingCall<QueryReply, A>(0, deadlineNanos, future, question::answered,
				(session, replica, nanos, call) -> {
					if (replica != null) {
						replica.read(read);
					}
					else {
						read.turnedAway();
					}
				}));
	}

	private <A> CompletableFuture<A> ask(QueryCall<A> question, Consistency consistency, long afterOpNumber,
			long deadlineNanos, CompletableFuture<A> future) {
		byte[] query = question.payload();
		return put(new PendingCall<QueryReply, A>(query.length, deadlineNanos, future, question::answered,
				(session, replica, nanos, call) -> session.query(query, consistency, afterOpNumber, nanos, call)));
	}

	/**
	 * Ask something of the primary on an operator's behalf.
	 * @param command what is asked
	 * @param expectedEpoch the epoch that is to end
	 * @param members addresses of the members of the new configuration
	 * @param timeout how long to wait
	 * @return the answer to come
	 */
	CompletableFuture<OperatorReply> operate(OperatorCommand command, long expectedEpoch, List<String> members,
			Duration timeout) {
		List<String> copy = List.copyOf(members);
		return put(new PendingCall<>(0, deadline(timeout), new CompletableFuture<>(), Function.identity(),
				(session, replica, nanos, call) -> session.operate(command, expectedEpoch, copy, nanos, call)));
	}

	private void complete(Runnable completion) {
		if (this.threads != null) {
			this.threads.add(completion);
		}
		else {
			completion.run();
		}
	}

	private long deadline(Duration timeout) {
		Duration bounded = (timeout.compareTo(LONGEST) < 0) ? timeout : LONGEST;
		long nanos = bounded.toNanos();
		return this.time.monotonicNanos() + nanos - Math.min(nanos / LEADS_PER_TIMEOUT, MAX_LEAD_NANOS);
	}

	private <A> CompletableFuture<A> put(PendingCall<?, A> call) {
		if (!this.mailbox.test(call)) {
			call.future.completeExceptionally(new CommandRejectedException(
					"Too many calls are queued, so this call was not executed. Try again later", true));
		}
		else if (!this.loop.isRunning() && call.claim()) {
			call.future.completeExceptionally(new ReplicaUnavailableException(
					"This instance has stopped or has not started yet; the call was not executed"));
		}
		else {
			this.loop.wake();
		}
		return call.future;
	}

	/**
	 * Gives a call to the session, or to the replica in this process if there is one.
	 *
	 * @param <T> the type of the reply
	 */
	private interface Start<T> {

		void start(ClientSession session, @Nullable Replica replica, long timeoutNanos, Completion<T> call);

	}

	/**
	 * A call that waits for its end.
	 *
	 * @param <T> the type of the reply
	 * @param <A> the type of what the caller gets
	 */
	private final class PendingCall<T, A> implements LoopEvent.Call, Completion<T> {

		private final int bytes;

		private final long deadlineNanos;

		private final CompletableFuture<A> future;

		private final Function<T, A> answer;

		private final Start<T> start;

		private final AtomicBoolean claimed = new AtomicBoolean();

		PendingCall(int bytes, long deadlineNanos, CompletableFuture<A> future, Function<T, A> answer, Start<T> start) {
			this.bytes = bytes;
			this.deadlineNanos = deadlineNanos;
			this.future = future;
			this.answer = answer;
			this.start = start;
		}

		@Override
		public long bytes() {
			return this.bytes;
		}

		/**
		 * Decide who ends the call: the session once it has it, for it may have sent it,
		 * or whoever finds that the session never will.
		 * @return {@code true} for the first to ask
		 */
		boolean claim() {
			return this.claimed.compareAndSet(false, true);
		}

		@Override
		public void begin(ClientSession session, @Nullable Replica replica) {
			if (!claim()) {
				return;
			}
			long left = this.deadlineNanos - LoopClient.this.time.inputNanos();
			if (left > 0) {
				this.start.start(session, replica, left, this);
			}
			else {
				failed(new ReplicaUnavailableException("The call timed out in the local queue and was not executed"));
			}
		}

		@Override
		public void refuse(String why) {
			if (claim()) {
				failed(new ReplicaUnavailableException(why + "; the call was not executed"));
			}
		}

		@Override
		public void succeeded(T reply) {
			complete(() -> this.future.complete(this.answer.apply(reply)));
		}

		@Override
		public void failed(VrException ex) {
			complete(() -> this.future.completeExceptionally(ex));
		}

	}

	/**
	 * A query that its caller answers. What the replica turns away, and what only it can
	 * answer, becomes an ordinary call.
	 */
	private final class CallerRead<A> implements StateRead {

		private final QueryCall<A> question;

		private final Consistency consistency;

		private final long deadlineNanos;

		private final CompletableFuture<A> future;

		CallerRead(QueryCall<A> question, Consistency consistency, long deadlineNanos, CompletableFuture<A> future) {
			this.question = question;
			this.consistency = consistency;
			this.deadlineNanos = deadlineNanos;
			this.future = future;
		}

		@Override
		public boolean isOnLease() {
			return this.consistency == Consistency.LEASE;
		}

		@Override
		public void look(ReadableState open) {
			answer(open);
		}

		@Override
		public void turnedAway() {
			answer(null);
		}

		/** Nobody but its caller may suffer from a query that cannot be written. */
		private void answer(@Nullable ReadableState open) {
			complete(() -> {
				try {
					A answer = (open != null) ? this.question.ask(open) : null;
					if (answer != null) {
						this.future.complete(answer);
					}
					else {
						ask(this.question, this.consistency, 0, this.deadlineNanos, this.future);
					}
				}
				catch (RuntimeException | Error ex) {
					this.future.completeExceptionally(ex);
				}
			});
		}

	}

}
