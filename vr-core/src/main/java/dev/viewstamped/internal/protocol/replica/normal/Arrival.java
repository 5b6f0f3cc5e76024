package dev.viewstamped.internal.protocol.replica.normal;

import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;

/**
 * A client's request that has arrived at the primary.
 *
 * @param origin the connection or member that the request came from
 * @param request the request
 * @param backupReplies whether the forwarding member replies when it applies the entry
 * @param arrivedNanos when the request arrived
 * @param wasParked whether the request has been parked, for example to wait for a lock
 */
record Arrival(long origin, Request request, boolean backupReplies, long arrivedNanos, boolean wasParked) {

	Arrival parked() {
		return new Arrival(this.origin, this.request, this.backupReplies, this.arrivedNanos, true);
	}

	/**
	 * Return a key that is the same for every transmission of the request.
	 */
	Object key() {
		return new Key(this.request.client(), this.request.session(), this.request.requestNumber(),
				this.request.operation());
	}

	private record Key(UUID client, long session, long requestNumber, Operation operation) {
	}

}
