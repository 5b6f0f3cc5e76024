package dev.viewstamped.internal.feature.session;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import org.jspecify.annotations.Nullable;

/**
 * Index of the HTTP sessions without a logged-in user, oldest first. These are the only
 * entries that the state quota evicts.
 */
final class AnonymousSessions {

	private static final int BATCH = 16;

	private final ReplicatedMap<Key, Boolean> index;

	private final ReplicatedValue<Long> bytes;

	AnonymousSessions(ReplicatedState state) {
		this.index = state.map("vr.session.anonymous", Key.class, Boolean.class);
		this.bytes = state.value("vr.session.anonymous-bytes", Long.class, 0L);
	}

	/**
	 * Update the index and the total size after any session has changed.
	 * @param before its old state, or {@code null} if it is new
	 * @param after its new state, or {@code null} if it has ended
	 */
	void update(UUID key, @Nullable StoredSession before, @Nullable StoredSession after) {
		long bytesBefore = (before != null) ? before.anonymousBytes() : 0;
		long bytesAfter = (after != null) ? after.anonymousBytes() : 0;
		if (after != null && bytesAfter > 0 && bytesBefore == 0) {
			this.index.put(new Key(after.createdAt(), key), true);
		}
		if (before != null && bytesBefore > 0 && bytesAfter == 0) {
			this.index.remove(new Key(before.createdAt(), key));
		}
		if (bytesAfter != bytesBefore) {
			this.bytes.set(this.bytes.get() + bytesAfter - bytesBefore);
		}
	}

	/** Return how much of the quota all anonymous sessions take. */
	long bytes() {
		return this.bytes.get();
	}

	/**
	 * Return some of the oldest anonymous sessions, oldest first.
	 * @param except the session that needs the space, which is never returned
	 * @return the keys of the sessions, or an empty list if there are none
	 */
	List<UUID> oldest(@Nullable UUID except) {
		return this.index.entries()
			.map((entry) -> entry.getKey().session())
			.filter((session) -> !session.equals(except))
			.limit(BATCH)
			.toList();
	}

	@Nullable UUID newest() {
		return this.index.range(null, null)
			.descending()
			.entries()
			.findFirst()
			.map((entry) -> entry.getKey().session())
			.orElse(null);
	}

	record Key(Instant createdAt, UUID session) {

	}

}
