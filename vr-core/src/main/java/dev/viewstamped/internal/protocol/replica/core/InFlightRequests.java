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

	/**
	 * The maximum number of commands per client session that can be recorded as answered
	 * by a backup instead of the primary.
	 */
	private static final int MAX_MARK_SLOTS = 4096;

	/** The request numbers of each session, by the op-number that opened it. */
	private final Map<Long, RequestNumbers> sessions = new HashMap<>();

	private final Set<UUID> registering = new HashSet<>();

	private long payloadBytes;

	/** Caches the last lookup, because consecutive requests usually share a session. */
	private long lastSession;

	private @Nullable RequestNumbers last;

	/**
	 * Return whether the log contains the request, or an acknowledgement that its client
	 * has finished with it.
	 */
	public boolean isKnown(long session, long requestNumber) {
		RequestNumbers numbers = find(session);
		return numbers != null && (numbers.contains(requestNumber) || numbers.isAcknowledged(requestNumber));
	}

	/**
	 * Return the total payload size of the entries. Valid only at the primary.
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
	 * Mark a command as one that a backup replies to.
	 */
	public void delegateReply(long session, long requestNumber, long acknowledged) {
		RequestNumbers numbers = numbers(session);
		numbers.acknowledge(acknowledged);
		if (!numbers.isAcknowledged(requestNumber)) {
			numbers.addMarked(requestNumber, MAX_MARK_SLOTS);
		}
	}

	boolean isReplyDelegated(long session, long requestNumber) {
		RequestNumbers numbers = find(session);
		return numbers != null && numbers.isMarked(requestNumber);
	}

	/**
	 * Make the primary reply to a command whose reply it had delegated to a backup. A
	 * client that retries may now be connected to a different replica.
	 */
	public void reclaimReply(long session, long requestNumber) {
		RequestNumbers numbers = find(session);
		if (numbers != null) {
			numbers.unmark(requestNumber);
		}
	}

	/**
	 * Remove the request of an applied entry. The client table tracks it from now on.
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
	 * Remove an evicted session. Its requests are no longer accepted.
	 */
	void evicted(long session) {
		this.sessions.remove(session);
		this.last = null;
	}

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
