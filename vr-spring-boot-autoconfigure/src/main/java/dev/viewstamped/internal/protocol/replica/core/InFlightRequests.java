package dev.viewstamped.internal.protocol.replica.core;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.HeapSize;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.log.Log;
import org.jspecify.annotations.Nullable;

/**
 * Index of the client requests that are in the log but not yet applied. The primary
 * rejects any request that is in this index or in the client table, so each request is
 * executed once. The index must be exact, because every logged entry is applied without a
 * second check. It is rebuilt from the log whenever the replica enters a view.
 * <p>
 * A backup can reply to a command that it forwarded, which saves one message. Both the
 * primary and that backup mark the command here until they apply it.
 */
public final class InFlightRequests {

	/** A backup has marks only, for what a client has in flight. */
	private static final int MOST_SLOTS_OF_MARKS = 4096;

	/** By the op-number that opened the session, which is unique in the group. */
	private final Map<Long, RequestNumbers> sessions = new HashMap<>();

	private final Set<UUID> registering = new HashSet<>();

	private long payloadBytes;

	/** Most requests are of the session of the one before. */
	private long lastSession;

	private @Nullable RequestNumbers last;

	/**
	 * Whether the log has the request, or has word that its client is finished with it.
	 */
	public boolean isKnown(long session, long requestNumber) {
		RequestNumbers numbers = find(session);
		return numbers != null && (numbers.contains(requestNumber) || numbers.isAcknowledged(requestNumber));
	}

	/**
	 * Bytes that the entries carry, known at the primary only.
	 */
	public long payloadBytes() {
		return this.payloadBytes;
	}

	public boolean isRegistering(UUID client) {
		return this.registering.contains(client);
	}

	public void add(Entry entry) {
		this.payloadBytes += HeapSize.ofArray(entry.payload().length);
		if (entry.operation() == Operation.REGISTER) {
			this.registering.add(entry.client());
		}
		else if (entry.operation() == Operation.COMMAND || entry.operation() == Operation.ACKNOWLEDGE) {
			RequestNumbers numbers = numbers(entry.session());
			numbers.acknowledge(entry.acknowledged());
			if (entry.operation() == Operation.COMMAND) {
				numbers.add(entry.requestNumber());
			}
		}
	}

	/**
	 * A backup replies to the command.
	 */
	public void leaveToBackup(long session, long requestNumber, long acknowledged) {
		RequestNumbers numbers = numbers(session);
		numbers.acknowledge(acknowledged);
		if (!numbers.isAcknowledged(requestNumber)) {
			numbers.addMarked(requestNumber, MOST_SLOTS_OF_MARKS);
		}
	}

	boolean isLeftToBackup(long session, long requestNumber) {
		RequestNumbers numbers = find(session);
		return numbers != null && numbers.isMarked(requestNumber);
	}

	/**
	 * The primary replies to the command: whoever asks again may be elsewhere.
	 */
	public void takeBack(long session, long requestNumber) {
		RequestNumbers numbers = find(session);
		if (numbers != null) {
			numbers.unmark(requestNumber);
		}
	}

	/**
	 * An entry was applied. From now on the client table knows the request.
	 */
	void applied(Entry entry) {
		this.payloadBytes -= HeapSize.ofArray(entry.payload().length);
		if (entry.operation() == Operation.REGISTER) {
			this.registering.remove(entry.client());
		}
		else if (entry.operation() == Operation.COMMAND) {
			RequestNumbers numbers = find(entry.session());
			if (numbers != null) {
				numbers.remove(entry.requestNumber());
			}
		}
	}

	/**
	 * A session is over: no request of it is taken any more.
	 */
	void evicted(long session) {
		this.sessions.remove(session);
		this.last = null;
	}

	/**
	 * Make it anew from the entries of a log after an op-number.
	 */
	void rebuild(Log log, long appliedNumber) {
		this.sessions.clear();
		this.last = null;
		this.registering.clear();
		this.payloadBytes = 0;
		for (long op = appliedNumber + 1; op <= log.opNumber(); op++) {
			add(log.get(op));
		}
	}

	private @Nullable RequestNumbers find(long session) {
		if (this.last == null || this.lastSession != session) {
			this.last = this.sessions.get(session);
			this.lastSession = session;
		}
		return this.last;
	}

	private RequestNumbers numbers(long session) {
		RequestNumbers found = find(session);
		if (found == null) {
			found = new RequestNumbers();
			this.sessions.put(session, found);
			this.last = found;
		}
		return found;
	}

}
