package dev.viewstamped.internal.protocol.client;

import java.util.UUID;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Reply.Outcome;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;

/**
 * Client side of opening a session. It sends REGISTER under a fresh random client ID
 * until the group accepts it, and holds the session's identity. This replaces the paper's
 * client recovery (VR Revisited §4.5).
 */
final class Registration extends RetransmittedMessage {

	private static final byte[] NO_PAYLOAD = {};

	private final Routing routing;

	private final Backoff backoff;

	private final RandomGenerator random;

	private UUID client;

	private UUID groupId = Header.NO_GROUP;

	private long session;

	private int rejections;

	private boolean busy;

	Registration(Routing routing, Backoff backoff, RandomGenerator random, long now) {
		super(now);
		this.routing = routing;
		this.backoff = backoff;
		this.random = random;
		this.client = new UUID(random.nextLong(), random.nextLong());
	}

	UUID client() {
		return this.client;
	}

	UUID groupId() {
		return this.groupId;
	}

	long session() {
		return this.session;
	}

	boolean isOpen() {
		return this.session != 0;
	}

	/**
	 * Return whether the latest response to REGISTER was that the group has no capacity
	 * for another session.
	 */
	boolean isBusy() {
		return this.busy;
	}

	void register(long now) {
		if (!isOpen() && isRetryDue(now)) {
			transmit(this.routing, this.backoff, now);
		}
	}

	@Override
	Request message(long now) {
		return new Request(Header.NO_GROUP, this.client, 0, 0, 0, attempts(), Operation.REGISTER, NO_PAYLOAD);
	}

	/**
	 * Retransmit a REGISTER in flight at the next tick, because the primary has changed.
	 */
	void retransmit(long now) {
		if (!isOpen() && attempts() > 0) {
			redirect(now);
		}
	}

	/**
	 * Handle the reply to REGISTER.
	 * @return whether the session is open. If it is not, the client now has a new ID
	 */
	boolean onReply(Reply reply, long now) {
		if (reply.outcome() == Outcome.EXECUTED) {
			this.groupId = reply.groupId();
			this.session = reply.viewstamp().opNumber();
			this.rejections = 0;
			this.busy = false;
			return true;
		}
		// The group has rejected the registration. Retry under a new client ID, so that a
		// late duplicate of this rejection is not mistaken for the reply to the retry
		renew(now);
		this.busy = true;
		retryAt(now + this.backoff.afterTimeout(this.rejections++));
		return false;
	}

	void onRefused(Refused refused, long now) {
		if (isOpen() || refused.attempt() != attempts()) {
			return;
		}
		this.busy = refused.reason() == Reason.BUSY;
		int refusals = (refused.reason() == Reason.NO_PRIMARY) ? 0 : attempts();
		onLatestRefused(refused.reason(), now + this.backoff.afterRefusal(refusals));
	}

	/**
	 * Discard the session and generate a new client ID.
	 */
	void renew(long now) {
		this.client = new UUID(this.random.nextLong(), this.random.nextLong());
		this.groupId = Header.NO_GROUP;
		this.session = 0;
		this.busy = false;
		resetTransmissions(now);

	}

}
