package dev.viewstamped.internal.feature.session;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;

/**
 * Index of the HTTP sessions without a logged-in user, oldest first. These are the only
 * entries that the state quota evicts.
 */
final class AnonymousSessions {

	private static final int BATCH = 16;

	private final ReplicatedMap<Key, Boolean> index;

	AnonymousSessions(ReplicatedState state) {
		this.index = state.map("vr.session.anonymous", Key.class, Boolean.class);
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
	 * @return the keys of the sessions, or an empty list if there are none
	 */
	List<UUID> oldest(UUID except) {
		return this.index.entries()
			.map((entry) -> entry.getKey().session())
			.filter((session) -> !session.equals(except))
			.limit(BATCH)
			.toList();
	}

	record Key(Instant createdAt, UUID session) {

	}

}
