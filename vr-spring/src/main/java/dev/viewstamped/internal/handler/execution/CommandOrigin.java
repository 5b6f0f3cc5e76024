package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.CallRouting;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.spi.HandlerRefusal;
import org.jspecify.annotations.Nullable;

/**
 * The source of a command that the primary executes: a client's request, or a scheduled
 * command that is due. An origin describes the command and is notified of its outcome.
 * Its methods are called on the event loop, unless they say otherwise.
 */
public interface CommandOrigin {

	Handler handler();

	/**
	 * Return the command, encoded as a client would send it.
	 */
	byte[] payload();

	/**
	 * Return the context of the caller. May be called on any thread.
	 */
	CallEnvelope envelope();

	/**
	 * Return the call ID that the handler sees, and the time of the command's first
	 * attempt. May be called on any thread.
	 */
	CallRouting.Retry firstRequest();

	/**
	 * Return whether the command has no caller. May be called on any thread.
	 */
	boolean isScheduled();

	/**
	 * Return whether an earlier primary may have crashed while executing this command, as
	 * is possible for a resent request or an overdue timer.
	 */
	boolean mayHaveCrashedPrimary();

	/**
	 * Return the partitions and global state that the command may access. A timer adds
	 * the partition that it is stored in to those that the command declares.
	 */
	Footprint footprint(Footprint declared);

	/**
	 * Return a key that stays the same each time this command requests its partition
	 * locks, so that a repeated request is recognized.
	 */
	Object claimKey();

	/**
	 * Deal with a command that cannot use its partitions now.
	 * @return the result that the state machine returns instead of executing the command
	 */
	HandlerResult defer(Admission admission);

	/**
	 * Set up the user and the trace on the thread of the handler.
	 */
	CallScope openScope(ContextPropagation propagation);

	/**
	 * Called when the command has been admitted, and is about to run.
	 */
	default void admitted() {
	}

	/**
	 * Called in the command's unit of work, before its handler.
	 */
	default void beforeHandler() {
	}

	/**
	 * Add the changes that record a failure, such as a timer's retry, to the failed
	 * command's log entry. May be called on any thread, and cannot read the state.
	 */
	default void failed(FailureCause cause, byte[] reply, WriteSetWriter record) {
	}

	/**
	 * Called when the command's entry has been appended.
	 */
	default void appended(long opNumber, byte[] entry, Outcome outcome) {
	}

	/**
	 * The ways in which a command can fail.
	 */
	enum FailureCause {

		EXCEPTION, TIMEOUT, ERROR

	}

	/**
	 * The outcome of an execution: completed, or else refused or deferred without any
	 * effect. At most one component is set.
	 *
	 * @param quotaRefusal why its changes do not fit, or {@code null}
	 * @param handlerRefusal why it cannot be served yet, or {@code null}
	 * @param deferred whether it could not read the partitions of another group, or has
	 * to wait for space in the state quota
	 */
	record Outcome(@Nullable QuotaRefusal quotaRefusal, @Nullable HandlerRefusal handlerRefusal, boolean deferred) {

		/** The command has succeeded or failed, and was neither refused nor deferred. */
		static final Outcome COMPLETED = new Outcome(null, null, false);

		static final Outcome DEFERRED = new Outcome(null, null, true);

	}

}
