package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.CallRouting;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.support.HandlerRefusal;
import org.jspecify.annotations.Nullable;

/**
 * What makes the primary execute a command: the request of a client, or a command that
 * was scheduled and is now due. An origin describes the command, and learns what becomes
 * of it. Its methods are called on the loop, unless they say otherwise.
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
	 * Return the ID that the handler sees, and the time since which the command has
	 * waited. May be called on any thread.
	 */
	CallRouting.Retry firstRequest();

	/**
	 * Return whether the command has no caller. May be called on any thread.
	 */
	boolean isScheduled();

	/**
	 * Return whether the command may have caused an earlier primary to fail.
	 */
	boolean isSuspicious();

	/**
	 * Return the state that the command uses, given what its handler declares.
	 */
	Footprint footprint(Footprint declared);

	/**
	 * Return what identifies this origin each time that it asks for its partitions.
	 */
	Object claimKey();

	/**
	 * Deal with a command that cannot use its partitions now.
	 * @return what the state machine answers in place of executing it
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
	 * Add the consequences of a failure to the command's entry, which has no other
	 * changes. May be called on any thread, and cannot read the state.
	 */
	default void failed(FailureCause cause, byte[] reply, WriteSetWriter record) {
	}

	/**
	 * Called when the command's entry has been appended.
	 */
	default void appended(long opNumber, byte[] entry, Outcome outcome) {
	}

	/**
	 * The kinds of failure of a command.
	 */
	enum FailureCause {

		EXCEPTION, TIMEOUT, ERROR

	}

	/**
	 * Why a command has had no effect, although it has not failed. At most one of the
	 * reasons applies.
	 *
	 * @param quotaRefusal why its changes do not fit, or {@code null}
	 * @param handlerRefusal why it cannot be served yet, or {@code null}
	 * @param deferred whether it could not read the partitions of another group, or has
	 * to wait for room
	 */
	record Outcome(@Nullable QuotaRefusal quotaRefusal, @Nullable HandlerRefusal handlerRefusal, boolean deferred) {

		/** The command has succeeded or failed. */
		static final Outcome COMPLETED = new Outcome(null, null, false);

		static final Outcome DEFERRED = new Outcome(null, null, true);

	}

}
