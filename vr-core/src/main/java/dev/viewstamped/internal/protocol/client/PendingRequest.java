package dev.viewstamped.internal.protocol.client;

import java.util.function.LongSupplier;

import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Client-side state of an unanswered command. Tracks which of its transmissions were
 * refused, because the command is known not to have been executed only if all of them
 * were.
 */
final class PendingRequest extends PendingOperation<Reply> {

	private final Registration registration;

	private final byte[] payload;

	/** The attempt number up to which all attempts were refused. */
	private int refusedUpTo;

	/** Bit set of the refused attempts after {@code refusedUpTo}, starting at bit 0. */
	private long refusedBeyond;

	private @Nullable Reason lastRefusal;

	private int busyRefusals;

	/** Supplies the request number up to which the session's requests have completed. */
	private LongSupplier completedUpTo = () -> 0;

	private long initiallyAcknowledged;

	PendingRequest(Registration registration, byte[] payload, long timeoutNanos, long now,
			Completion<Reply> completion) {
		super(timeoutNanos, now, completion);
		this.registration = registration;
		this.payload = payload;
	}

	@Override
	Request message(long now) {
		// An awaited command gets its whole timeout again, or the primary would shed it
		long timeoutMillis = remainingMillis(super.isExpired(now) ? submittedNanos() : now);
		return new Request(this.registration.groupId(), this.registration.client(), this.registration.session(),
				number(), this.completedUpTo.getAsLong(), attempts(), timeoutMillis, Operation.COMMAND, this.payload);
	}

	@Override
	boolean isExpired(long now) {
		return super.isExpired(now) && (isCertainlyNotLogged() || !completion().isAwaited());
	}

	byte[] payload() {
		return this.payload;
	}

	/**
	 * Assign the command its request number in the session.
	 * @param completedUpTo supplies the request number up to which all requests have
	 * completed. Each retransmission carries the current value, because the primary
	 * accepts only request numbers within its window above that value
	 */
	void assignNumber(long number, LongSupplier completedUpTo) {
		number(number);
		this.completedUpTo = completedUpTo;
		this.initiallyAcknowledged = completedUpTo.getAsLong();
	}

	/**
	 * Return the request number up to which the client had received all replies when it
	 * first sent this command. Every transmission carries at least this number, so a
	 * reply to the command proves that the group has learned it.
	 */
	long initiallyAcknowledged() {
		return this.initiallyAcknowledged;
	}

	int busyRefusals() {
		return this.busyRefusals;
	}

	/**
	 * Record the refusal of a transmission.
	 * @param attempt the number of the transmission
	 * @return {@code false} if there was no such transmission or its refusal was already
	 * recorded
	 */
	boolean refused(int attempt, Reason reason) {
		int bit = attempt - this.refusedUpTo - 1;
		if (bit < 0 || attempt > attempts()) {
			return false;
		}
		// Ignore a duplicate refusal, or one that does not fit into the 64-bit set. At
		// worst, the command's outcome is then reported as unknown, which is safe
		if (bit >= Long.SIZE || (this.refusedBeyond & (1L << bit)) != 0) {
			return false;
		}
		this.refusedBeyond |= 1L << bit;
		int run = Long.numberOfTrailingZeros(~this.refusedBeyond);
		this.refusedUpTo += run;
		this.refusedBeyond = (run < Long.SIZE) ? this.refusedBeyond >>> run : 0;
		this.lastRefusal = reason;
		if (reason.isBusy()) {
			this.busyRefusals++;
		}
		return true;
	}

	/**
	 * Return whether no transmission is in the log or can still reach it.
	 * @return {@code true} if the command was never sent or all transmissions were
	 * refused
	 */
	boolean isCertainlyNotLogged() {
		return this.refusedUpTo == attempts();
	}

	/**
	 * Return whether at most one transmission can be in the log.
	 * @return {@code true} if all other transmissions were refused
	 */
	boolean isLoggedAtMostOnce() {
		return attempts() - this.refusedUpTo - Long.bitCount(this.refusedBeyond) <= 1;
	}

	/**
	 * Reset the command so that it can be sent in a new session. This is safe only if the
	 * command is definitely not in the log.
	 */
	void moveToNewSession(long now) {
		resetTransmissions(now);
		this.refusedUpTo = 0;
		this.refusedBeyond = 0;
		this.lastRefusal = null;
		this.busyRefusals = 0;
	}

	@Override
	VrException toException(String cause, long now) {
		if (!isCertainlyNotLogged()) {
			return new CommandOutcomeUnknownException(cause + " after " + waitedMillis(now) + " ms and " + attempts()
					+ " attempt(s) without a reply. The command may have been applied");
		}
		if (this.lastRefusal == null) {
			return new ReplicaUnavailableException(
					cause + " after " + waitedMillis(now) + " ms. The command was not sent and was not applied");
		}
		String refused = cause + " after " + waitedMillis(now) + " ms and " + attempts() + " rejected attempt(s): ";
		return switch (this.lastRefusal) {
			case BUSY -> new CommandRejectedException(
					refused + "the group is busy. The command was not applied. Try again later", true);
			case OVERLOADED -> new CommandRejectedException(refused
					+ "the group is overloaded, and would not have executed the command in time. The command was not applied. Try again later",
					true);
			case NO_PRIMARY -> new ReplicaUnavailableException(
					refused + "no primary is currently accepting commands. The command was not applied");
			case TOO_LARGE -> new CommandRejectedException(
					refused + "the command has " + this.payload.length
							+ " bytes, which is more than the replica accepts. The command was not applied. "
							+ "Send less data at a time, or raise the limit for the command size on every instance",
					CommandRejectedException.Reason.TOO_LARGE);
			case UNKNOWN_COMMAND -> new CommandRejectedException(refused
					+ "the replica has no handler for the command, or for all of its properties. The command was not applied. "
					+ "If it is new in this release, it can run only once an instance of that release has been ready, "
					+ "so send it from a GroupInitializer instead of during startup. Otherwise, add a handler to every replica",
					CommandRejectedException.Reason.UNKNOWN_COMMAND);
		};
	}

}
