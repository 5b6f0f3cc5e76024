package dev.viewstamped.internal.protocol.client;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Base class for a message that a client retransmits until it gets a response. It counts
 * the attempts, and chooses the time and the target of the next one.
 */
abstract class RetransmittedMessage {

	private int attempts;

	private int target = -1;

	private long sentNanos;

	private int timeouts;

	private long retryAtNanos;

	private @Nullable Reason latestRefusal;

	RetransmittedMessage(long now) {
		this.retryAtNanos = now;
	}

	/**
	 * Create the message for the current attempt, which has already been counted.
	 */
	abstract ClientMessage message(long now);

	/**
	 * Send the message. The response may arrive before this method returns.
	 * @param backoff determines how long to wait for a response
	 * @return {@code false} if nothing was sent, in which case the attempt is not counted
	 */
	boolean transmit(Routing routing, Backoff backoff, long now) {
		int next = nextTarget(routing);
		Reason refusal = this.latestRefusal;
		this.attempts++;
		this.sentNanos = now;
		this.latestRefusal = null;
		this.retryAtNanos = now + backoff.afterTimeout(this.timeouts);
		int usedTarget = routing.send(next, message(now));
		if (usedTarget < 0) {
			this.attempts--;
			this.latestRefusal = refusal;
			this.retryAtNanos = now + backoff.afterRefusal(0);
			return false;
		}
		this.target = usedTarget;
		return true;
	}

	int attempts() {
		return this.attempts;
	}

	/**
	 * Return whether the latest transmission has had neither a reply nor a refusal.
	 */
	boolean isOutstanding() {
		return this.attempts > 0 && this.latestRefusal == null;
	}

	boolean isRetryDue(long now) {
		return now - this.retryAtNanos >= 0;
	}

	long nanosUntilRetry(long now) {
		return this.retryAtNanos - now;
	}

	void retryAt(long nanos) {
		this.retryAtNanos = nanos;
	}

	/**
	 * Record that the target is still processing the latest transmission.
	 * @param retryAtNanos the time at which to retransmit if nothing more arrives
	 */
	void onInProgress(long retryAtNanos) {
		this.timeouts = 0;
		this.retryAtNanos = retryAtNanos;
	}

	void onLatestRefused(Reason reason, long retryAtNanos) {
		this.latestRefusal = reason;
		this.retryAtNanos = retryAtNanos;
	}

	/**
	 * Schedule an immediate retransmission to the current primary.
	 */
	void redirect(long now) {
		this.target = -1;
		this.timeouts = 0;
		this.retryAtNanos = now;
	}

	void resetTransmissions(long now) {
		redirect(now);
		this.attempts = 0;
		this.latestRefusal = null;
	}

	int target() {
		return this.target;
	}

	/**
	 * Choose the target of the next transmission, based on the outcome of the latest one.
	 * @return the target, or -1 if none is connected
	 */
	int nextTarget(Routing routing) {
		if (this.attempts == 0 || this.target < 0) {
			return routing.first();
		}
		if (this.latestRefusal == null) {
			this.timeouts++;
			routing.onTimeout(this.target, this.sentNanos);
			return routing.after(this.target);
		}
		if (this.latestRefusal.isBusy()) {
			return routing.first();
		}
		routing.suspect(this.target);
		return routing.after(this.target);
	}

}
