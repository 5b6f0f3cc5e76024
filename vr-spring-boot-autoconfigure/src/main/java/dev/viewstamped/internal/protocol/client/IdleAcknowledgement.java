package dev.viewstamped.internal.protocol.client;

import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;

/**
 * Sends an idle client's acknowledgement of the replies it has received, so that replicas
 * can drop them from the client table. A lost acknowledgement costs only memory, so
 * nobody waits for an answer.
 */
final class IdleAcknowledgement {

	private static final byte[] NO_PAYLOAD = {};

	private final long idleNanos;

	private final Routing routing;

	private final Registration registration;

	private long activeNanos;

	private long knownToGroup;

	IdleAcknowledgement(long idleNanos, Routing routing, Registration registration, long now) {
		this.idleNanos = Math.min(idleNanos, PendingOperation.MAX_TIMEOUT_NANOS);
		this.routing = routing;
		this.registration = registration;
		this.activeNanos = now;
	}

	void active(long now) {
		this.activeNanos = now;
	}

	void acknowledged(long requestNumber) {
		this.knownToGroup = Math.max(this.knownToGroup, requestNumber);
	}

	/**
	 * The group knows nothing for certain: it has refused an acknowledgement, or the
	 * session is another one.
	 */
	void forget() {
		this.knownToGroup = 0;
	}

	/**
	 * Acknowledge if that is due. Called while no command is pending.
	 * @param acknowledged number up to which all requests are finished
	 * @param now the time
	 */
	void tick(long acknowledged, long now) {
		if (!this.registration.isOpen() || acknowledged <= this.knownToGroup
				|| now - this.activeNanos < this.idleNanos) {
			return;
		}
		this.activeNanos = now;
		this.knownToGroup = acknowledged;
		Request request = new Request(this.registration.groupId(), this.registration.client(),
				this.registration.session(), 0, acknowledged, 1, Operation.ACKNOWLEDGE, NO_PAYLOAD);
		if (this.routing.send(this.routing.first(), request) < 0) {
			forget();
		}
	}

}
