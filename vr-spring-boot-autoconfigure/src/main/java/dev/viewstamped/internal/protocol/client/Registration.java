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
 * Client side of opening a session: sends REGISTER under a fresh random client id until
 * the group accepts it, and holds the session's identity. Takes the place of the paper's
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
	 * Whether the last word on a session was that the group has no room for it now.
	 * @return {@code true} if so
	 */
	boolean isBusy() {
		return this.busy;
	}

	/**
	 * Send REGISTER if it is time to.
	 * @param now the time
	 */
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
	 * Send again at the next tick what is in flight: another replica is the primary now.
	 * @param now the time
	 */
	void sendAgain(long now) {
		if (!isOpen() && attempts() > 0) {
			redirect(now);
		}
	}

	/**
	 * Take the answer to REGISTER.
	 * @param reply the answer
	 * @param now the time
	 * @return whether the session is open; if not, the client has a new identity
	 */
	boolean onReply(Reply reply, long now) {
		if (reply.outcome() == Outcome.EXECUTED) {
			this.groupId = reply.groupId();
			this.session = reply.viewstamp().opNumber();
			this.rejections = 0;
			this.busy = false;
			return true;
		}
		// The group remembers nothing of this identity, and late copies of this answer
		// must not be taken for the answer to the next REGISTER
		renew(now);
		this.busy = true;
		retryAt(now + this.backoff.afterSilence(this.rejections++));
		return false;
	}

	void onRefused(Refused refused, long now) {
		if (isOpen() || refused.attempt() != attempts()) {
			return;
		}
		this.busy = refused.reason() == Reason.BUSY;
		int refusals = (refused.reason() == Reason.NO_PRIMARY) ? 0 : attempts();
		latestRefused(refused.reason(), now + this.backoff.afterRefusal(refusals));
	}

	/**
	 * Give up identity and session, and take a new identity.
	 * @param now the time
	 */
	void renew(long now) {
		this.client = new UUID(this.random.nextLong(), this.random.nextLong());
		this.groupId = Header.NO_GROUP;
		this.session = 0;
		this.busy = false;
		forgetTransmissions(now);

	}

}
