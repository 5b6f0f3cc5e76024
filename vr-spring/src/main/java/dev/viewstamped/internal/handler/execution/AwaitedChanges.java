package dev.viewstamped.internal.handler.execution;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.viewstamped.internal.protocol.state.ChangeSignal;
import org.jspecify.annotations.Nullable;

/**
 * A replica's pending long polls, indexed by map and key so that a change wakes only the
 * polls that watch its key or its whole map.
 */
final class AwaitedChanges {

	/**
	 * The wildcard key. A poll for the empty string encodes to the same key, and
	 * therefore gets spurious wake-ups.
	 */
	private static final ByteBuffer ALL_KEYS = ByteBuffer.allocate(0);

	private final Map<String, Map<ByteBuffer, Set<Runnable>>> listeners = new HashMap<>();

	/**
	 * Return a signal for changes to the given maps.
	 * @param key the key to watch, or {@code null} to watch all keys
	 */
	ChangeSignal of(List<String> maps, byte @Nullable [] key) {
		return new KeySignal(maps, (key != null) ? ByteBuffer.wrap(key) : ALL_KEYS);
	}

	boolean observes(String map) {
		return this.listeners.containsKey(map);
	}

	void changed(String map, byte[] key) {
		Map<ByteBuffer, Set<Runnable>> byKey = this.listeners.get(map);
		if (byKey != null) {
			byKey.getOrDefault(ALL_KEYS, Set.of()).forEach(Runnable::run);
			byKey.getOrDefault(ByteBuffer.wrap(key), Set.of()).forEach(Runnable::run);
		}
	}

	/**
	 * Wake all polls, because the state was restored and anything may have changed.
	 */
	void restored() {
		this.listeners.values()
			.forEach((byKey) -> byKey.values().forEach((keyListeners) -> keyListeners.forEach(Runnable::run)));
	}

	private final class KeySignal implements ChangeSignal {

		private final List<String> maps;

		private final ByteBuffer key;

		KeySignal(List<String> maps, ByteBuffer key) {
			this.maps = maps;
			this.key = key;
		}

		@Override
		public void subscribe(Runnable listener) {
			this.maps.forEach((map) -> AwaitedChanges.this.listeners.computeIfAbsent(map, (_) -> new HashMap<>())
				.computeIfAbsent(this.key, (_) -> new LinkedHashSet<>())
				.add(listener));
		}

		@Override
		public void unsubscribe(Runnable listener) {
			this.maps.forEach((map) -> AwaitedChanges.this.listeners.computeIfPresent(map, (_, byKey) -> {
				byKey.computeIfPresent(this.key,
						(_, keyListeners) -> (keyListeners.remove(listener) && keyListeners.isEmpty()) ? null
								: keyListeners);
				return byKey.isEmpty() ? null : byKey;
			}));
		}

	}

}
