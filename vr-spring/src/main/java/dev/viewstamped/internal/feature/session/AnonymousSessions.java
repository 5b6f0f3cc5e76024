package dev.viewstamped.internal.feature.session;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;

/**
 * Index of the HTTP sessions without a logged-in user, oldest first. These are the only
 * entries that the state quota evicts.
 * <p>
 * Earlier releases do not maintain the index. It may therefore list sessions that have
 * since ended or logged in, and it may lack sessions that were created while such a
 * release was the primary.
 */
final class AnonymousSessions {

	/** Bounds the cost of searching for sessions that are missing from the index. */
	private static final int MAX_SCANNED = 500;

	private static final int BATCH = 16;

	private final ReplicatedMap<Key, Boolean> index;

	private final ReplicatedMap<UUID, StoredSession> sessions;

	AnonymousSessions(ReplicatedState state, ReplicatedMap<UUID, StoredSession> sessions) {
		this.index = state.map("vr.session.anonymous", Key.class, Boolean.class);
		this.sessions = sessions;
	}

	void add(UUID key, StoredSession session) {
		this.index.put(new Key(session.createdAt(), key), true);
	}

	void remove(UUID key, StoredSession session) {
		this.index.remove(new Key(session.createdAt(), key));
	}

	/**
	 * Return some of the oldest anonymous sessions, oldest first.
	 * @param except the session that needs the space, which is never returned
	 * @param loggedIn the number of sessions with a logged-in user
	 * @return the keys of the sessions, or an empty list if there are none
	 */
	List<UUID> oldest(UUID except, long loggedIn) {
		List<UUID> unindexed = unindexed(except, loggedIn);
		if (!unindexed.isEmpty()) {
			return unindexed;
		}
		List<Key> batch;
		do {
			batch = this.index.entries()
				.map(Map.Entry::getKey)
				.filter((key) -> !key.session().equals(except))
				.limit(BATCH)
				.toList();
		}
		while (removeObsolete(batch));
		return batch.isEmpty() ? unindexed(except, loggedIn) : batch.stream().map(Key::session).toList();
	}

	private boolean removeObsolete(List<Key> keys) {
		boolean removed = false;
		for (Key key : keys) {
			StoredSession session = this.sessions.get(key.session());
			if (session == null || !session.user().isEmpty()) {
				this.index.remove(key);
				removed = true;
			}
		}
		return removed;
	}

	/**
	 * Sample the sessions for anonymous ones that are missing from the index. Keys are
	 * random, so each caller starts at a different position.
	 */
	private List<UUID> unindexed(UUID except, long loggedIn) {
		if (this.sessions.size() <= loggedIn + this.index.size()) {
			return List.of();
		}
		UUID least = new UUID(0, 0);
		return Stream.concat(this.sessions.range(except, null).entries(), this.sessions.range(least, except).entries())
			.limit(MAX_SCANNED)
			.filter((entry) -> entry.getValue().user().isEmpty() && !entry.getKey().equals(except))
			.map((entry) -> new Key(entry.getValue().createdAt(), entry.getKey()))
			.filter((key) -> !this.index.containsKey(key))
			.sorted(Comparator.comparing(Key::createdAt))
			.map(Key::session)
			.toList();
	}

	record Key(Instant createdAt, UUID session) {

	}

}
