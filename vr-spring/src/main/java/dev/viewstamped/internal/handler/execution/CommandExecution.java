package dev.viewstamped.internal.handler.execution;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import dev.viewstamped.internal.handler.FailedCall;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerFailures;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.handler.execution.FailedTimers.Cause;
import dev.viewstamped.internal.handler.failure.FailureTranslator;
import dev.viewstamped.internal.map.CurrentHandler;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.support.HandlerRefusal;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a command on the primary. Calls the handler in a unit of work, and
 * serializes the changes and the result for the log entry. If the handler throws, the
 * record carries the failure as its reply, and its only changes concern the timer that
 * triggered the command, if any.
 */
final class CommandExecution {

	private static final Log logger = LogFactory.getLog(ServiceStateMachine.class);

	private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final Handler handler;

	private final DecodedCall call;

	private final CallContext context;

	private final UnitOfWork work;

	private final @Nullable Transaction transaction;

	private final PayloadMapper mapper;

	private final HandlerFailures failures;

	private final CurrentHandler handlers;

	private final ContextPropagation propagation;

	private final IdempotencyStore idempotency;

	private final int maxReplyBytes;

	private @Nullable Thread thread;

	private boolean aborted;

	private volatile boolean interrupted;

	private volatile @Nullable QuotaRefusal refusal;

	/** Kept for the thread that aborts the command. */
	private volatile @Nullable String traceId;

	private volatile @Nullable HandlerRefusal handlerRefusal;

	CommandExecution(DecodedCall call, CallContext context, UnitOfWork work, @Nullable Transaction transaction,
			PayloadMapper mapper, HandlerFailures failures, CurrentHandler handlers, ContextPropagation propagation,
			IdempotencyStore idempotency, int maxReplyBytes) {
		this.handler = call.handler();
		this.call = call;
		this.context = context;
		this.work = work;
		this.transaction = transaction;
		this.mapper = mapper;
		this.failures = failures;
		this.handlers = handlers;
		this.propagation = propagation;
		this.idempotency = idempotency;
		this.maxReplyBytes = maxReplyBytes;
	}

	/**
	 * Run the handler on the calling thread.
	 * @return the payload for the log entry, which must be ignored after {@link #abort}
	 */
	byte[] run(LongSupplier nanoTime) {
		if (!attachThread()) {
			return new byte[0];
		}
		long startNanos = nanoTime.getAsLong();
		CallScope scope = CallScope.NONE;
		try {
			scope = this.context.open(this.propagation, this.handler.name());
			if (scope != CallScope.NONE) {
				this.traceId = this.propagation.traceId();
			}
			byte[] reply = this.handlers.run(this.work, () -> {
				this.context.consumeTimer();
				return IdempotencyStore.appliesTo(this.handler, this.context)
						? this.idempotency.execute(this.handler, this.call.message(), this.context, this.work)
						: this.call.invoke(this.context);
			});
			if (hasFailedFetch()) {
				return defer();
			}
			if (reply.length > this.maxReplyBytes) {
				return failureRecord(this.failures.resultTooLarge(failedCall(), reply.length, this.maxReplyBytes),
						Cause.EXCEPTION);
			}
			WriteSetWriter record = new WriteSetWriter(this.handler.name(), reply);
			this.work.addTo(record);
			QuotaRefusal refused = this.context.checkQuota(record.growth());
			if (this.transaction != null && refused == null) {
				this.transaction.decide(record, this.context.quota());
			}
			if (record.length() > Entry.MAX_PAYLOAD_BYTES) {
				return failureRecord(this.failures.tooLarge(failedCall(), record.changes(), record.length()),
						Cause.EXCEPTION);
			}
			return (refused != null) ? refuse(refused) : record.toByteArray();
		}
		catch (Throwable ex) {
			// Free the unit of work first, in case the failure was an OutOfMemoryError
			this.work.clear();
			if (hasFailedFetch()) {
				return defer();
			}
			Throwable failure = this.context.envelope().refusalOr(ex);
			scope.failed(failure);
			return failureRecord(this.failures.of(failedCall(), failure), failure);
		}
		finally {
			detachThread();
			recordDuration(nanoTime.getAsLong() - startNanos);
			scope.close();
		}
	}

	boolean hasFailedFetch() {
		return this.transaction != null && this.transaction.deferral() != null;
	}

	/**
	 * Discard the outcome of a handler that could not read its partitions, whatever it
	 * has made of the exception. The command's timer stays in place.
	 */
	private byte[] defer() {
		Deferral deferral = Objects.requireNonNull(Objects.requireNonNull(this.transaction).deferral());
		return new WriteSetWriter(this.handler.name(), deferral.with(this.context.firstRequest()).encode())
			.toByteArray();
	}

	private synchronized boolean attachThread() {
		this.thread = Thread.currentThread();
		return !this.aborted;
	}

	private synchronized void detachThread() {
		this.thread = null;
		// Clear any leftover interrupt, so that it does not affect this thread's next
		// task
		Thread.interrupted();
	}

	/**
	 * Unlike a failure, a refusal leaves the command's timer in place.
	 */
	private byte[] refuse(QuotaRefusal refused) {
		this.refusal = refused;
		byte[] reply = this.mapper.encodeFailure(FailureTranslator.STATE_FULL, refused.message(this.handler.name()));
		return new WriteSetWriter(this.handler.name(), reply).toByteArray();
	}

	/**
	 * Return why the quota refused the command.
	 * @return the refusal, or {@code null} if the command was not refused
	 */
	@Nullable QuotaRefusal refusal() {
		return this.refusal;
	}

	Transactions.@Nullable Claim reservation() {
		return this.context.reservation();
	}

	private FailedCall failedCall() {
		return new FailedCall(this.handler, this.context.envelope().isPresent(), this.traceId);
	}

	/**
	 * Return why the command could not be served yet.
	 * @return the refusal, or {@code null} if the handler did not throw one
	 */
	@Nullable HandlerRefusal handlerRefusal() {
		return this.handlerRefusal;
	}

	private byte[] failureRecord(byte[] reply, Throwable failure) {
		if (failure instanceof HandlerRefusal refused) {
			this.handlerRefusal = refused;
			return new WriteSetWriter(this.handler.name(), reply).toByteArray();
		}
		if (failure instanceof Error) {
			return failureRecord(reply, Cause.ERROR);
		}
		// A command on the loop cannot be aborted, and times out through an interrupt
		return failureRecord(reply, this.interrupted ? Cause.TIMEOUT : Cause.EXCEPTION);
	}

	private byte[] failureRecord(byte[] reply, Cause cause) {
		WriteSetWriter record = new WriteSetWriter(this.handler.name(), reply);
		this.context.failTimer(cause, reply, record);
		return record.toByteArray();
	}

	/**
	 * Abort the command because it timed out. Revokes its access to the state and
	 * interrupts its thread. Called from another thread.
	 * @return the payload to log instead of the command's own
	 */
	byte[] abort() {
		this.work.abort();
		synchronized (this) {
			this.aborted = true;
		}
		interrupt();
		return failureRecord(this.failures.timedOut(failedCall()), Cause.TIMEOUT);
	}

	synchronized boolean isRunning() {
		return this.thread != null;
	}

	/**
	 * Interrupt the handler and log its stack trace. Called from another thread.
	 */
	synchronized void interrupt() {
		Thread running = this.thread;
		if (running != null) {
			this.failures.logInterrupt(failedCall(), running.getStackTrace());
			this.handler.cost().markSlow();
			this.interrupted = true;
			running.interrupt();
		}
	}

	synchronized void interruptThread() {
		if (this.thread != null) {
			this.thread.interrupt();
		}
	}

	private void recordDuration(long nanos) {
		// Replays must not make a slow handler look fast enough for the loop
		if (!this.context.isReplayed()) {
			this.handler.cost().record(nanos);
		}
		if (nanos > SLOW_NANOS && !this.handler.name().startsWith(HandlerRegistry.OWN_PREFIX)) {
			logger.warn("The command '%s' took %s ms in %s and delayed other commands. Keep handlers short"
				.formatted(this.handler.name(), TimeUnit.NANOSECONDS.toMillis(nanos), this.handler));
		}
	}

}
