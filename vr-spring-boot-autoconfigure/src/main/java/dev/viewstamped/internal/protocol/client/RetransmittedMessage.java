package dev.viewstamped.internal.protocol.client;

import org.jspecify.annotations.Nullable;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Refused.Reason;

/**
 * Base class for a message that a client retransmits until it is answered: counts the
 * attempts, and chooses when and to which replica to send the next one.
 */
abstract class RetransmittedMessage {

	private int attempts;

	private int target = -1;

	private long sentNanos;

	private int silences;

	private long retryAtNanos;

	private @Nullable Reason latestRefusal;

	RetransmittedMessage(long now) {
		this.retryAtNanos = now;
	}

	/**
	 * Make the message for the transmission that has just been counted.
	 * @param now the time
	 * @return the message
	 */
	abstract ClientMessage message(long now);

	/**
	 * Send the message. An answer may come before this method returns.
	 * @param routing the routing
	 * @param backoff how long to wait for an answer
	 * @param now the time
	 * @return {@code false} if nothing left this process, which is then no transmission
	 */
	boolean transmit(Routing routing, Backoff backoff, long now) {
		int next = nextTarget(routing);
		Reason refusal = this.latestRefusal;
		this.attempts++;
		this.sentNanos = now;
		this.latestRefusal = null;
		this.retryAtNanos = now + backoff.afterSilence(this.silences);
		int taken = routing.send(next, message(now));
		if (taken < 0) {
			this.attempts--;
			this.latestRefusal = refusal;
			this.retryAtNanos = now + backoff.afterRefusal(0);
			return false;
		}
		this.target = taken;
		return true;
	}

	/**
	 * Number of transmissions.
	 * @return how many there were
	 */
	int attempts() {
		return this.attempts;
	}

	/**
	 * Whether the latest transmission was neither answered nor refused.
	 * @return {@code true} if there was one and nothing is known of it
	 */
	boolean isOutstanding() {
		return this.attempts > 0 && this.latestRefusal == null;
	}

	boolean isRetryDue(long now) {
		return now - this.retryAtNanos >= 0;
	}

	void retryAt(long nanos) {
		this.retryAtNanos = nanos;
	}

	/**
	 * The target still works at the answer to the latest transmission.
	 * @param retryAtNanos when its silence is worth another one
	 */
	void underWay(long retryAtNanos) {
		this.silences = 0;
		this.retryAtNanos = retryAtNanos;
	}

	void latestRefused(Reason reason, long retryAtNanos) {
		this.latestRefusal = reason;
		this.retryAtNanos = retryAtNanos;
	}

	/**
	 * Send again soon, to where the primary is now.
	 * @param now the time
	 */
	void redirect(long now) {
		this.target = -1;
		this.silences = 0;
		this.retryAtNanos = now;
	}

	void forgetTransmissions(long now) {
		redirect(now);
		this.attempts = 0;
		this.latestRefusal = null;
	}

	int target() {
		return this.target;
	}

	/**
	 * Choose where the next transmission goes to, from what became of the latest one.
	 * @param routing the routing
	 * @return the target, or -1 if none is connected
	 */
	int nextTarget(Routing routing) {
		if (this.attempts == 0 || this.target < 0) {
			return routing.first();
		}
		if (this.latestRefusal == null) {
			this.silences++;
			routing.silent(this.target, this.sentNanos);
			return routing.after(this.target);
		}
		if (this.latestRefusal == Reason.BUSY) {
			return routing.first();
		}
		routing.refused(this.target);
		return routing.after(this.target);
	}

}
