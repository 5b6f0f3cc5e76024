package dev.viewstamped.internal.handler.execution;

import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.internal.diagnostics.StackText;
import dev.viewstamped.internal.handler.FailedCall;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerFailures;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.execution.CommandOrigin.FailureCause;
import dev.viewstamped.internal.handler.execution.CommandOrigin.Outcome;
import dev.viewstamped.internal.handler.failure.FailureTranslator;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.SpeculativeState;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a command on the primary, from its admission until its entry is
 * appended. Calls the handler in a unit of work, and serializes the changes and the
 * result for the log entry. If the handler throws, the entry carries the failure as its
 * reply, and only the changes that the {@link CommandOrigin} adds.
 */
final class CommandExecution {

	private static final Log logger = NonBlockingLog.of(ServiceStateMachine.class);

	private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final CommandOrigin origin;

	private final Handler handler;

	private final DecodedCall call;

	private final CallContext context;

	private final UnitOfWork work;

	/** The state that the command sees, unless it runs on the loop. */
	private final SpeculativeState.@Nullable View snapshot;

	private final Transaction transaction;

	private final HandlerEnvironment environment;

	private final HandlerFailures failures;

	private final boolean inline;

	private @Nullable Thread thread;

	private long startNanos;

	private volatile boolean aborted;

	private volatile boolean interrupted;

	private volatile boolean outOfMemory;

	private StackTraceElement @Nullable [] interruptedAt;

	/** The handler's trace ID, kept so that a thread that aborts it can report it. */
	private volatile @Nullable String traceId;

	private volatile Outcome outcome = Outcome.COMPLETED;

	/**
	 * Prepare a command that has been admitted.
	 * @param transaction its locks in other groups, if it has any
	 * @param head the state including all uncommitted log entries
	 * @param quota the quota, with the size of that state
	 */
	CommandExecution(CommandOrigin origin, DecodedCall call, Invocation invocation, Transaction transaction,
			SpeculativeState head, StateQuota quota, HandlerEnvironment environment) {
		this.origin = origin;
		this.handler = origin.handler();
		this.call = call;
		this.transaction = transaction;
		this.environment = environment;
		this.failures = environment.failures();
		this.inline = environment.mayRunInline(this.handler) && invocation.mayBlockLoop()
				&& !origin.mayHaveCrashedPrimary() && !transaction.mayFetch();
		this.snapshot = this.inline ? null : head.snapshot();
		this.work = new UnitOfWork((this.snapshot != null) ? this.snapshot : head::entries, invocation.timestampNanos(),
				invocation.versions());
		this.work.held().limitTo(environment.maxHeldBytes());
		this.context = new CallContext(origin, invocation, this.work, quota, transaction, environment);
		this.work.observeWith(() -> environment.plugins().observerOf(this.context));
		if (this.handler.type().kind() == HandlerKind.QUERY) {
			this.work.makeReadOnly();
		}
		this.work.calledBy(this.work.isReadOnly() ? origin.envelope() : this.context, this.handler.name());
	}

	/**
	 * Return whether the command must run on the loop, because it reads the latest,
	 * uncommitted state directly and not through a snapshot.
	 */
	boolean isInline() {
		return this.inline;
	}

	/** Return an ID that the attempts of a timer share, but not the retries of a key. */
	UUID callId() {
		return this.context.uniqueId();
	}

	Handler handler() {
		return this.handler;
	}

	/**
	 * Return whether the handler of an appended command has run to its end in time.
	 */
	boolean hasFinishedInTime() {
		return !this.aborted && !this.outOfMemory && !this.context.isReplayed() && this.outcome.handlerRefusal() == null
				&& !this.outcome.deferred();
	}

	boolean isAborted() {
		return this.aborted;
	}

	boolean isOutOfMemory() {
		return this.outOfMemory;
	}

	boolean isScheduled() {
		return this.origin.isScheduled();
	}

	boolean isAwaited() {
		return this.aborted || this.context.isAwaited();
	}

	boolean isTransaction() {
		return this.transaction != Transaction.LOCAL;
	}

	/**
	 * Run the handler on the calling thread.
	 * @return the payload for the log entry, which must be ignored after {@link #abort}
	 */
	byte[] run() {
		LongSupplier nanoTime = this.environment.nanoTime();
		this.startNanos = nanoTime.getAsLong();
		if (!attachThread()) {
			return new byte[0];
		}
		CallScope scope = CallScope.NONE;
		try {
			scope = this.origin.openScope(this.environment.propagation());
			if (scope != CallScope.NONE) {
				this.traceId = this.environment.propagation().traceId();
			}
			this.work.restrictTo(this.transaction.scopeOf(this.call.footprint(), this.work));
			byte[] reply = this.environment.handlers().run(this.work, this::invoke);
			if (isDeferred()) {
				return defer();
			}
			int maxPayloadBytes = this.environment.maxPayloadBytes();
			if (reply.length > maxPayloadBytes) {
				return failureRecord(this.failures.resultTooLarge(failedCall(), reply.length, maxPayloadBytes),
						FailureCause.EXCEPTION);
			}
			WriteSetWriter record = new WriteSetWriter(this.handler.name(), reply);
			this.transaction.collect(this.call.footprint(), this.work, record);
			QuotaRefusal refused = this.context.checkQuota(record);
			if (refused != null) {
				refused = this.context.checkSettledQuota(record);
				if (refused == null) {
					return deferForQuota();
				}
			}
			if (refused == null) {
				this.transaction.decide(record, this.context.quota());
				if (isDeferred()) {
					return defer();
				}
			}
			if (record.length() > Entry.MAX_PAYLOAD_BYTES) {
				return failureRecord(this.failures.tooLarge(failedCall(), record.changes(), record.length()),
						FailureCause.EXCEPTION);
			}
			return (refused != null) ? refuse(refused) : record.toByteArray();
		}
		catch (Throwable ex) {
			// Free the unit of work first, in case the failure was an OutOfMemoryError
			this.work.clear();
			this.outOfMemory = ex instanceof OutOfMemoryError;
			if (this.aborted && !(ex instanceof Error)) {
				// The abort has been reported, and has probably caused this exception
				scope.failed(ex);
				return new byte[0];
			}
			if (isDeferred()) {
				return defer();
			}
			Throwable failure = this.origin.envelope().refusalOr(ex);
			return failureRecord(this.failures.of(failedCall(), failure, scope::failed), failure);
		}
		finally {
			finish(scope, nanoTime.getAsLong() - this.startNanos);
		}
	}

	/**
	 * End the run. Closing the scope is part of it, because that calls the application's
	 * observation handlers, which can block too.
	 */
	private void finish(CallScope scope, long nanos) {
		try {
			Thread.interrupted();
			// Free the entries before the speculative state holds the same changes again
			this.work.clear();
			recordDuration(nanos);
			scope.close();
		}
		finally {
			detachThread();
		}
	}

	/**
	 * Invoke the handler, deduplicating by idempotency key if there is one. A scheduled
	 * command is not deduplicated, because it has no caller and runs only once anyway.
	 */
	private byte[] invoke() throws Throwable {
		this.context.rollback().begin();
		boolean keyed = this.handler.type().key() != null || this.origin.envelope().hasKey();
		byte[] reply = (keyed && !this.origin.isScheduled())
				? this.environment.plugins().deduplicator().execute(this.handler, this.call.message(), this.context)
				: this.call.invoke(this.context);
		this.context.rollback().checkCommittable();
		this.work.migrateWrites();
		return reply;
	}

	/**
	 * Discard a command whose changes exceed the quota only because of transactions in
	 * progress. A command with partition keys is retried automatically, and any other is
	 * refused.
	 */
	private byte[] deferForQuota() {
		if (this.call.footprint().partitions().isEmpty()) {
			throw new HandlerRefusal("The command '%s' was not executed, because %s. Try again later"
				.formatted(this.handler.name(), Deferral.NO_ROOM.reason()), Reason.BUSY);
		}
		return defer(Deferral.NO_ROOM);
	}

	private boolean isDeferred() {
		return this.transaction.deferral() != null;
	}

	/**
	 * Discard the handler's result, and tell the caller to retry. This also applies if
	 * the handler has caught the exception from a failed read of another group's data.
	 */
	private byte[] defer() {
		return defer(Objects.requireNonNull(this.transaction.deferral()));
	}

	private byte[] defer(Deferral deferral) {
		this.outcome = Outcome.DEFERRED;
		return new WriteSetWriter(this.handler.name(), deferral.with(this.origin.firstRequest()).encode())
			.toByteArray();
	}

	private synchronized boolean attachThread() {
		this.thread = this.aborted ? null : Thread.currentThread();
		return !this.aborted;
	}

	private synchronized void detachThread() {
		this.thread = null;
		// Clear any leftover interrupt, so that it does not affect this thread's next
		// task
		Thread.interrupted();
	}

	/**
	 * Return the payload for the log entry of a command whose handler must not run.
	 */
	byte[] refuse(HandlerRefusal refusal) {
		return failureRecord(this.failures.of(failedCall(), refusal), refusal);
	}

	/**
	 * Return the payload for the log entry of a timer that must not run again, because an
	 * aborted attempt has run out of memory.
	 */
	byte[] failOutOfMemory() {
		this.outOfMemory = true;
		return failureRecord(this.failures.outOfMemory(failedCall()), FailureCause.ERROR);
	}

	private byte[] refuse(QuotaRefusal refused) {
		this.outcome = new Outcome(refused, null, false);
		byte[] reply = this.environment.mapper()
			.encodeFailure(refused.isRetryable() ? FailureTranslator.BACKLOG_FULL : FailureTranslator.STATE_FULL,
					refused.message(this.handler.name()));
		return new WriteSetWriter(this.handler.name(), reply).toByteArray();
	}

	private FailedCall failedCall() {
		return new FailedCall(this.handler, !this.origin.isScheduled() && !this.handler.isOwn(), this.traceId);
	}

	private byte[] failureRecord(byte[] reply, Throwable failure) {
		if (failure instanceof HandlerRefusal refused) {
			this.outcome = new Outcome(null, refused, false);
			return new WriteSetWriter(this.handler.name(), reply).toByteArray();
		}
		if (failure instanceof Error) {
			return failureRecord(reply, FailureCause.ERROR);
		}
		// A command on the event loop is interrupted when it exceeds its time limit, so
		// report an exception after an interrupt as a timeout
		return failureRecord(reply, this.interrupted ? FailureCause.TIMEOUT : FailureCause.EXCEPTION);
	}

	private byte[] failureRecord(byte[] reply, FailureCause cause) {
		WriteSetWriter record = new WriteSetWriter(this.handler.name(), reply);
		this.origin.failed(cause, reply, record);
		return record.toByteArray();
	}

	/**
	 * Abort the command because it timed out. Revokes its access to the state and
	 * interrupts its thread. Called from another thread.
	 * @return the payload to log instead of the command's own
	 */
	byte[] abort() {
		this.work.abort();
		if (this.snapshot != null) {
			// The handler may never return, so its pages count as those of a slow read
			this.snapshot.applied().open();
		}
		synchronized (this) {
			this.aborted = true;
			this.handler.cost().addToTotal(isRunning() ? this.environment.nanoTime().getAsLong() - this.startNanos : 0);
		}
		interrupt();
		return failureRecord(this.failures.timedOut(failedCall()), FailureCause.TIMEOUT);
	}

	/**
	 * Notify the command's transaction and origin that its entry is in the log.
	 * @param head supplies the state after that entry
	 * @return the outcome that the entry records
	 */
	Outcome appended(long opNumber, byte[] entry, SpeculativeState head) {
		this.transaction.appended(opNumber);
		// An aborted command was logged as timed out, so ignore any outcome that its
		// handler has set since
		Outcome logged = this.aborted ? Outcome.COMPLETED : this.outcome;
		this.origin.appended(opNumber, entry, logged);
		Transactions.Claim reservation = this.aborted ? null : this.context.reservation();
		if (reservation != null) {
			this.environment.plugins().transactions().reserve(reservation, head);
		}
		return logged;
	}

	synchronized boolean isRunning() {
		return this.thread != null;
	}

	/** Return where the handler was at its first interrupt. */
	synchronized String where() {
		return (this.interruptedAt != null) ? StackText.of(this.interruptedAt) : "its end";
	}

	/**
	 * Interrupt the handler, and log its stack trace once. Called from another thread.
	 */
	synchronized void interrupt() {
		Thread running = this.thread;
		if (running != null) {
			if (!this.interrupted) {
				this.interruptedAt = running.getStackTrace();
				this.failures.logInterrupt(failedCall(), this.interruptedAt);
			}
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
		if (this.aborted) {
			logger.info("An aborted run of the command '%s' has returned after %s ms".formatted(this.handler.name(),
					TimeUnit.NANOSECONDS.toMillis(nanos)));
			return;
		}
		this.handler.cost().addToTotal(nanos);
		// Skip deduplicated calls, which would make a slow handler look fast
		if (!this.context.isReplayed()) {
			this.handler.cost().record(nanos);
		}
		if (nanos > SLOW_NANOS && !this.handler.isOwn()
				&& this.handler.cost().isWarningDue(this.environment.nanoTime().getAsLong())) {
			logger.warn(
					"The command '%s' took %s ms in %s and delayed other commands. Keep handlers short, or check whether the process was paused"
						.formatted(this.handler.name(), TimeUnit.NANOSECONDS.toMillis(nanos), this.handler));
		}
	}

}
