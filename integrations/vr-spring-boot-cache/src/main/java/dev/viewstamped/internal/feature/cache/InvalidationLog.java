package dev.viewstamped.internal.feature.cache;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.LongStream;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.internal.spi.LongPoll;
import org.jspecify.annotations.Nullable;

/**
 * The latest invalidations of all caches, numbered without gaps so that a reader knows
 * whether it has missed one.
 */
final class InvalidationLog {

	static final int CAPACITY = 1024;

	static final int MAX_NAMES = 256;

	static final int MAX_NAME_LENGTH = 200;

	private static final String NAMES = "vr.cache.names";

	private static final String MAP = "vr.cache.invalidations";

	private final ReplicatedMap<Long, Invalidation> ring;

	private final ReplicatedValue<Long> count;

	/**
	 * The names of the caches that any instance has used, so that each can clear them.
	 */
	private final ReplicatedMap<String, Boolean> names;

	InvalidationLog(ReplicatedState state) {
		this.ring = state.map(MAP, Long.class, Invalidation.class);
		this.count = state.value("vr.cache.count", Long.class, 0L);
		this.names = state.map(NAMES, String.class, Boolean.class);
	}

	void append(Invalidation invalidation) {
		long number = this.count.get();
		this.ring.put(number % CAPACITY, invalidation);
		this.count.set(number + 1);
	}

	@ReplicatedCommand("vr.cache.announce")
	void announce(Announce command) {
		if (this.names.size() < MAX_NAMES && command.name().length() <= MAX_NAME_LENGTH) {
			this.names.put(command.name(), true);
		}
	}

	@ReplicatedQuery("vr.cache.poll")
	Page read(Poll poll) {
		long next = this.count.get();
		List<String> changedNames = (poll.knownNames() != this.names.size())
				? this.names.entries().map(Map.Entry::getKey).toList() : null;
		if (poll.from() > next || poll.from() < next - CAPACITY) {
			return new Page(next, true, List.of(), changedNames);
		}
		return new Page(next, false,
				LongStream.range(poll.from(), next)
					.mapToObj((number) -> Objects.requireNonNull(this.ring.get(number % CAPACITY)))
					.toList(),
				changedNames);
	}

	/**
	 * Tells the other instances to evict cached values.
	 *
	 * @param origin the sending instance, which has already evicted the values
	 * @param cache the hash code of the cache's name
	 * @param key the {@link KeyHash}, or {@code null} for all keys
	 */
	record Invalidation(UUID origin, int cache, @Nullable Long key) {
	}

	@UsesGlobalState
	record Announce(String name) implements Command<Void> {
	}

	@UsesGlobalState
	record Poll(long from, int knownNames, long waitMillis) implements LongPoll<Page> {

		@Override
		public List<String> maps() {
			return List.of(MAP, NAMES);
		}

		@Override
		public boolean isReady(Page page) {
			return page.next() != this.from || page.names() != null;
		}

	}

	/**
	 * The cache invalidations since an instance's last poll. {@code missed} is set if
	 * some are no longer available. {@code names} lists all caches, or is {@code null} if
	 * the instance already knows them.
	 */
	record Page(long next, boolean missed, List<Invalidation> invalidations, @Nullable List<String> names) {
	}

}
