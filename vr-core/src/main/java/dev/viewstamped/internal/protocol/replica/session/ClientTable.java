package dev.viewstamped.internal.protocol.replica.session;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongConsumer;

import dev.viewstamped.internal.protocol.message.Reply.Outcome;
import dev.viewstamped.internal.protocol.model.Entry;
import org.jspecify.annotations.Nullable;

/**
 * The client table (§4). Every replica records the client sessions and their cached
 * replies here, so that a retried request is not executed twice. The table depends only
 * on the applied log. The paper's table holds one reply per client, whereas a session
 * here has a window of requests. A window of one matches the paper.
 */
public final class ClientTable {

	private static final byte[] EMPTY = {};

	private final LongConsumer onEvicted;

	private final Map<UUID, ClientTableEntry> sessions = new HashMap<>();

	private long replyBytes;

	public ClientTable(LongConsumer onEvicted) {
		this.onEvicted = onEvicted;
	}

	public int size() {
		return this.sessions.size();
	}

	public @Nullable ClientTableEntry find(UUID client) {
		return this.sessions.get(client);
	}

	/**
	 * Return the session of a client if it has the given session ID.
	 */
	public @Nullable ClientTableEntry find(UUID client, long session) {
		ClientTableEntry found = this.sessions.get(client);
		return (found != null && found.session() == session) ? found : null;
	}

	/**
	 * Open a session, or return the client's existing one. If the table is full, the
	 * least recently used session is evicted.
	 * @return the session, or {@code null} if the table is full and no session can be
	 * evicted
	 * @throws IllegalArgumentException if the entry does not contain valid session limits
	 */
	public @Nullable ClientTableEntry register(Entry entry) {
		ClientTableEntry known = this.sessions.get(entry.client());
		if (known != null) {
			known.touch(entry);
			return known;
		}
		SessionLimits limits = SessionLimits.decode(entry.payload());
		if (this.sessions.size() >= limits.maxSessions()) {
			ClientTableEntry oldest = leastRecentlyUsed();
			if (oldest == null || entry.timestampNanos() - oldest.lastTimestampNanos() < limits.minIdleNanos()) {
				return null;
			}
			evict(oldest);
		}
		ClientTableEntry session = new ClientTableEntry(entry, limits);
		this.sessions.put(entry.client(), session);
		return session;
	}

	/**
	 * Record an applied request of a session.
	 * @param result the result of a command, or {@code null} for an acknowledgement
	 * @return the reply, or {@code null} if the client expects none
	 */
	public @Nullable CachedReply record(ClientTableEntry session, Entry entry, byte @Nullable [] result) {
		acknowledge(session, entry);
		return (result != null && !session.isFinished(entry.requestNumber())) ? store(session, entry, result) : null;
	}

	/**
	 * Discard the replies that the client has acknowledged.
	 */
	public void acknowledge(ClientTableEntry session, Entry entry) {
		session.touch(entry);
		this.replyBytes -= session.acknowledge(entry.acknowledged());
	}

	/**
	 * Cache the reply to an entry of the session. If its result has no room, earlier
	 * results are discarded, starting with the session that has the most bytes.
	 */
	public CachedReply store(ClientTableEntry session, Entry entry, byte[] result) {
		boolean tooLarge = result.length > session.maxResultBytes();
		CachedReply reply = new CachedReply(entry.requestNumber(), entry.viewstamp(),
				tooLarge ? Outcome.RESULT_TOO_LARGE : Outcome.EXECUTED, tooLarge ? EMPTY : result);
		while (this.replyBytes > 0 && this.replyBytes + reply.result().length > session.maxTotalBytes()) {
			this.replyBytes -= Collections
				.max(this.sessions.values(),
						Comparator.comparingLong(ClientTableEntry::replyBytes)
							.thenComparingLong(ClientTableEntry::session))
				.discardLargestResult();
		}
		session.store(reply);
		this.replyBytes += reply.result().length;
		return reply;
	}

	/**
	 * Return the sessions that hold results, and have been idle since the given time.
	 */
	public List<ClientTableEntry> withResultsBefore(long timestampNanos) {
		return this.sessions.values()
			.stream()
			.filter((session) -> session.replyBytes() > 0 && session.lastTimestampNanos() < timestampNanos)
			.toList();
	}

	public ClientTableSnapshot snapshot() {
		List<SessionSnapshot> snapshots = new ArrayList<>(this.sessions.size());
		this.sessions.values().forEach((session) -> snapshots.add(session.snapshot()));
		return new ClientTableSnapshot(snapshots);
	}

	public void restore(ClientTableSnapshot snapshot) {
		this.sessions.clear();
		this.replyBytes = 0;
		for (SessionSnapshot sessionSnapshot : snapshot.sessions()) {
			ClientTableEntry session = new ClientTableEntry(sessionSnapshot);
			this.sessions.put(session.client(), session);
			this.replyBytes += session.replyBytes();
		}
	}

	private void evict(ClientTableEntry session) {
		this.sessions.remove(session.client());
		this.replyBytes -= session.replyBytes();
		this.onEvicted.accept(session.session());
	}

	/**
	 * Find the least recently used session. No two sessions were last used at the same
	 * op-number, so every replica finds the same one.
	 */
	private @Nullable ClientTableEntry leastRecentlyUsed() {
		ClientTableEntry oldest = null;
		for (ClientTableEntry session : this.sessions.values()) {
			if (oldest == null || session.lastOpNumber() < oldest.lastOpNumber()) {
				oldest = session;
			}
		}
		return oldest;
	}

}
