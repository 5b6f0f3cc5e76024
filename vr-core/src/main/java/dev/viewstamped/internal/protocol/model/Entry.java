package dev.viewstamped.internal.protocol.model;

import java.util.UUID;

import dev.viewstamped.Viewstamp;

/**
 * A log entry: one client request, with the position and the timestamp that the primary
 * assigned to it. Within a group, entries with the same viewstamp are identical.
 *
 * @param epoch the epoch in which the entry was created
 * @param view the view in which the entry was created
 * @param opNumber the position in the log, starting at 1
 * @param timestampNanos the primary's predicted time (§4.4), in nanoseconds since the
 * Unix epoch; strictly greater than that of the previous entry
 * @param operation the requested operation
 * @param client the client ID
 * @param session the op-number of the client's REGISTER entry, or 0 in that entry itself
 * @param requestNumber the number that the client assigned to the request, or 0 in a
 * REGISTER entry
 * @param acknowledged the request number up to which all of the client's requests have
 * completed
 * @param payload the data that the service produced from the command; never modified once
 * it is in an entry
 */
public record Entry(long epoch, long view, long opNumber, long timestampNanos, Operation operation, UUID client,
		long session, long requestNumber, long acknowledged, byte[] payload) {

	/**
	 * The maximum size of the payload that a command may produce. Every connection can
	 * carry a payload of this size.
	 */
	public static final int MAX_PAYLOAD_BYTES = 16 * 1024 * 1024;

	public Viewstamp viewstamp() {
		return new Viewstamp(this.epoch, this.view, this.opNumber);
	}

}
