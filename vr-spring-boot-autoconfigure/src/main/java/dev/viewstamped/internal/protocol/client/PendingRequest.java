package dev.viewstamped.internal.protocol.client;

import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;

/**
 * Client-side state of an unanswered command. Knows which of its transmissions were
 * refused: only if all were did the command certainly not happen.
 */
final class PendingRequest extends PendingOperation<Reply> {

	private final Registration registration;

	private final byte[] payload;

	/** Every attempt up to this one was refused. */
	private int refusedUpTo;

	/** Refused attempts beyond, bit 0 for the first one. */
	private long refusedBeyond;

	private @Nullable Reason lastRefusal;

	private int busyRefusals;

	/** What the session has finished with by now. */
	private LongSupplier finished = () -> 0;

	private long acknowledgedAtFirst;

	PendingRequest(Registration registration, byte[] payload, long timeoutNanos, long now,
			Completion<Reply> completion) {
		super(timeoutNanos, now, completion);
		this.registration = registration;
		this.payload = payload;
	}

	@Override
	Request message(long now) {
		return new Request(this.registration.groupId(), this.registration.client(), this.registration.session(),
				number(), this.finished.getAsLong(), attempts(), Operation.COMMAND, this.payload);
	}

	/**
	 * Take a place in the session.
	 * @param number number of the request
	 * @param finished gives the number up to which all requests are finished. Later
	 * transmissions say more than the first one: else a primary with a smaller window
	 * would never take them
	 */
	void begin(long number, LongSupplier finished) {
		number(number);
		this.finished = finished;
		this.acknowledgedAtFirst = finished.getAsLong();
	}

	/**
	 * What the group knows to be finished, whichever transmission was executed.
	 */
	long acknowledgedAtFirst() {
		return this.acknowledgedAtFirst;
	}

	int busyRefusals() {
		return this.busyRefusals;
	}

	/**
	 * Record the refusal of a transmission.
	 * @param attempt number of the transmission
	 * @param reason why it was refused
	 * @return {@code false} if there was no such transmission, or its refusal is known
	 */
	boolean refused(int attempt, Reason reason) {
		int bit = attempt - this.refusedUpTo - 1;
		if (bit < 0 || attempt > attempts()) {
			return false;
		}
		// A refusal too far ahead is left out: the outcome is then unknown, never wrong
		if (bit >= Long.SIZE || (this.refusedBeyond & (1L << bit)) != 0) {
			return false;
		}
		this.refusedBeyond |= 1L << bit;
		int run = Long.numberOfTrailingZeros(~this.refusedBeyond);
		this.refusedUpTo += run;
		this.refusedBeyond = (run < Long.SIZE) ? this.refusedBeyond >>> run : 0;
		this.lastRefusal = reason;
		if (reason == Reason.BUSY) {
			this.busyRefusals++;
		}
		return true;
	}

	/**
	 * Whether no transmission can have, or can get, a place in the log.
	 * @return {@code true} if there was none or all were refused
	 */
	boolean isCertainlyNotLogged() {
		return this.refusedUpTo == attempts();
	}

	/**
	 * Whether one transmission, and no more, may have a place in the log.
	 * @return {@code true} if all others were refused
	 */
	boolean isLoggedAtMostOnce() {
		return attempts() - this.refusedUpTo - Long.bitCount(this.refusedBeyond) <= 1;
	}

	/**
	 * Prepare to be sent in another session, which is safe only for a command that is
	 * certainly not logged.
	 * @param now the time
	 */
	void moveToNewSession(long now) {
		forgetTransmissions(now);
		this.refusedUpTo = 0;
		this.refusedBeyond = 0;
		this.lastRefusal = null;
		this.busyRefusals = 0;
	}

	@Override
	VrException end(String why, long now) {
		if (!isCertainlyNotLogged()) {
			return new CommandOutcomeUnknownException(why + " after " + waitedMillis(now) + " ms and " + attempts()
					+ " attempt(s) without a reply. The command may have been applied");
		}
		if (this.lastRefusal == null) {
			return new ReplicaUnavailableException(
					why + " after " + waitedMillis(now) + " ms. The command was not sent and was not applied");
		}
		String refused = why + " after " + waitedMillis(now) + " ms and " + attempts() + " rejected attempt(s): ";
		return switch (this.lastRefusal) {
			case BUSY -> new CommandRejectedException(
					refused + "the group is busy. The command was not applied. Try again later", true);
			case NO_PRIMARY -> new ReplicaUnavailableException(
					refused + "no primary is currently accepting commands. The command was not applied");
			case TOO_LARGE -> new CommandRejectedException(
					refused + "the command has " + this.payload.length
							+ " bytes, which is more than the replica accepts. The command was not applied",
					CommandRejectedException.Reason.TOO_LARGE);
			case UNKNOWN_COMMAND -> new CommandRejectedException(
					refused + "the replica has no handler for the "
							+ "command. The command was not applied. Add a handler to every replica",
					CommandRejectedException.Reason.UNKNOWN_COMMAND);
		};
	}

}
