package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.client.ClientSessions;
import dev.viewstamped.internal.protocol.client.Completion;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

/**
 * Thread-safe client that passes calls to the session on the event loop, and completes
 * the callers' futures with the results.
 */
final class LoopClient implements VrClient {

	private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

	/**
	 * The maximum margin that is subtracted from a call's timeout, so that the caller
	 * learns of the timeout in time even on a busy machine.
	 */
	private static final long MAX_LEAD_NANOS = Duration.ofMillis(250).toNanos();

	private static final int LEAD_DIVISOR = 20;

	private final EventLoop loop;

	private final @Nullable CompletionThreads completions;

	private final LoopClient waiting;

	private final Time time;

	private final Predicate<LoopEvent.Call> mailbox;

	private final CallAllowance allowance;

	private final boolean secondSession;

	/**
	 * Create a client.
	 * @param loop the loop that owns the session
	 * @param completions completes the futures that may have continuations
	 * @param time the clock
	 * @param mailbox queues a call for the loop, or returns {@code false} if it is full
	 */
	LoopClient(EventLoop loop, CompletionThreads completions, Time time, Predicate<LoopEvent.Call> mailbox,
			CallAllowance allowance) {
		this(loop, completions, time, mailbox, allowance, false);
	}

	private LoopClient(EventLoop loop, @Nullable CompletionThreads completions, Time time,
			Predicate<LoopEvent.Call> mailbox, CallAllowance allowance, boolean secondSession) {
		this.loop = loop;
		this.completions = completions;
		this.time = time;
		this.mailbox = mailbox;
		this.allowance = allowance;
		this.secondSession = secondSession;
		// Create the variant for callers that only block on the future. They attach no
		// callbacks, so the event loop can complete their futures itself
		this.waiting = (completions != null) ? new LoopClient(loop, null, time, mailbox, allowance, secondSession)
				: this;
	}

	/**
	 * Create a client that uses a separate client session, so that its calls do not queue
	 * behind the application's.
	 */
	LoopClient withSecondSession() {
		return new LoopClient(this.loop, this.completions, this.time, this.mailbox, this.allowance, true);
	}

	@Override
	public LoopClient waiting() {
		return this.waiting;
	}

	@Override
	public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
		return submit(command, timeout, () -> false);
	}

	@Override
	public CompletableFuture<Reply> submit(byte[] command, Duration timeout, BooleanSupplier awaited) {
		return put(command.length, timeout, true, awaited,
				(sessions, nanos, call) -> (this.secondSession ? sessions.second() : sessions.forCommand(command))
					.submit(command, nanos, call));
	}

	@Override
	public CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber,
			Duration timeout) {
		// A stale read has room of its own, and needs no quorum
		return put(query.length, timeout, consistency != Consistency.STALE, () -> false,
				(sessions, nanos, call) -> (this.secondSession ? sessions.second() : sessions.first()).query(query,
						consistency, afterOpNumber, nanos, call));
	}

	/**
	 * Send an operator command to the primary.
	 * @param expectedEpoch the epoch that a reconfiguration is expected to end
	 * @param members the member addresses of the new configuration
	 * @param replicationQuorumMax see {@link OperatorRequest#replicationQuorumMax()}
	 * @param timeout the maximum time to wait
	 */
	CompletableFuture<OperatorReply> operate(OperatorCommand command, long expectedEpoch, List<String> members,
			int replicationQuorumMax, Duration timeout) {
		List<String> copy = List.copyOf(members);
		return put(0, timeout, false, () -> false, (sessions, nanos, call) -> sessions.first()
			.operate(command, expectedEpoch, copy, replicationQuorumMax, nanos, call));
	}

	private void complete(Runnable completion) {
		if (this.completions != null) {
			this.completions.add(completion);
		}
		else {
			completion.run();
		}
	}

	private long deadline(Duration timeout) {
		Duration bounded = (timeout.compareTo(MAX_TIMEOUT) < 0) ? timeout : MAX_TIMEOUT;
		long nanos = bounded.toNanos();
		return this.time.monotonicNanos() + nanos - Math.min(nanos / LEAD_DIVISOR, MAX_LEAD_NANOS);
	}

	private <T> CompletableFuture<T> put(int bytes, Duration timeout, boolean queues, BooleanSupplier awaited,
			Start<T> start) {
		QueuedCall<T> call = new QueuedCall<>(bytes, deadline(timeout), awaited, start);
		boolean waits = queues && this.completions == null && !this.secondSession && !GroupThreads.isCurrent();
		if (!(waits ? this.allowance.acquire(bytes, call.deadlineNanos, this.time)
				: this.allowance.tryAcquire(bytes, this.secondSession))) {
			return CompletableFuture.failedFuture(new CommandRejectedException(
					"The pending calls of this instance fill their queue or their limit of %s MB, so this call was not executed. Try again later, or make fewer calls at once"
						.formatted(this.allowance.maxBytes() >> 20),
					true));
		}
		if (!this.mailbox.test(call)) {
			call.fail(new CommandRejectedException(
					"Too many calls are queued, so this call was not executed. Try again later", true));
		}
		else if (!this.loop.isRunning() && call.claim()) {
			call.fail(new ReplicaUnavailableException(
					"This instance has stopped or has not started yet; the call was not executed"));
		}
		else if (this.completions == null || !this.completions.wakesLoopLater()) {
			this.loop.wake();
		}
		return call.future;
	}

	/**
	 * Passes a call to the session.
	 *
	 * @param <T> the type of the reply
	 */
	private interface Start<T> {

		void start(ClientSessions sessions, long timeoutNanos, Completion<T> call);

	}

	/**
	 * A call from its submission until its future completes.
	 *
	 * @param <T> the type of the reply
	 */
	private final class QueuedCall<T> implements LoopEvent.Call, Completion<T> {

		private final int bytes;

		private final long deadlineNanos;

		private final CompletableFuture<T> future = new CompletableFuture<>();

		private final Start<T> start;

		private final AtomicBoolean claimed = new AtomicBoolean();

		private final BooleanSupplier awaited;

		QueuedCall(int bytes, long deadlineNanos, BooleanSupplier awaited, Start<T> start) {
			this.bytes = bytes;
			this.deadlineNanos = deadlineNanos;
			this.awaited = awaited;
			this.start = start;
		}

		@Override
		public boolean isAwaited() {
			return this.awaited.getAsBoolean();
		}

		/**
		 * Claim the exclusive right to complete this call. The event loop claims it to
		 * send it, and other code to reject it as not executed. A call that may have been
		 * sent is therefore never reported as not executed.
		 * @return {@code true} for the first caller only
		 */
		boolean claim() {
			return this.claimed.compareAndSet(false, true);
		}

		@Override
		public void dispatch(ClientSessions sessions) {
			if (!claim()) {
				return;
			}
			long remainingNanos = this.deadlineNanos - LoopClient.this.time.inputNanos();
			if (remainingNanos > 0) {
				this.start.start(sessions, remainingNanos, this);
			}
			else {
				failed(new ReplicaUnavailableException("The call timed out in the local queue and was not executed"));
			}
		}

		@Override
		public void reject(String reason) {
			if (claim()) {
				failed(new ReplicaUnavailableException(reason + "; the call was not executed"));
			}
		}

		@Override
		public void succeeded(T reply) {
			complete(() -> {
				LoopClient.this.allowance.release(this.bytes);
				this.future.complete(reply);
			});
		}

		@Override
		public void failed(VrException ex) {
			complete(() -> fail(ex));
		}

		private void fail(VrException ex) {
			LoopClient.this.allowance.release(this.bytes);
			this.future.completeExceptionally(ex);
		}

	}

}
