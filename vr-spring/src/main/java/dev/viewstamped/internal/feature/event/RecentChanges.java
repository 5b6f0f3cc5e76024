package dev.viewstamped.internal.feature.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

import dev.viewstamped.EventsMissed;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.feature.event.FindChangesWithOrigins.PageWithOrigins;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.handler.execution.ChangeListener;
import dev.viewstamped.internal.handler.execution.ChangeListener.Change;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.TypedMap;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the recent committed changes to watched maps, and serves them to local
 * listeners and to the clients and members of other groups that poll for them.
 */
final class RecentChanges {

	private static final long MAX_PAGE_BYTES = 1 << 20;

	/** How long changes are buffered for clients after the last client activity. */
	static final long SUBSCRIPTION_NANOS = TimeUnit.MINUTES.toNanos(5);

	private final ReplicatedMaps maps;

	private final ChangeFeed feed;

	private final ChangeRings rings;

	private final ChangeRing ring;

	private final Map<String, Observation> observed = new ConcurrentHashMap<>();

	private final LongSupplier nanoTime;

	/** The time at which the last client subscription expires. */
	private volatile long sharedUntilNanos;

	/** The names of the partitioned maps, computed on first use. */
	private volatile @Nullable List<String> partitioned;

	RecentChanges(ReplicatedMaps maps, ChangeFeed feed, long maxBytes, LongSupplier nanoTime) {
		this.rings = new ChangeRings(feed.group(), maxBytes);
		this.ring = this.rings.own();
		this.nanoTime = nanoTime;
		this.sharedUntilNanos = nanoTime.getAsLong();
		this.maps = maps;
		this.feed = feed;
		feed.onSlotMovedAway(this.ring::slotsMovedAway);
	}

	ChangeRings rings() {
		return this.rings;
	}

	/**
	 * Return the names of the maps that listeners in this process need.
	 */
	List<String> observed() {
		return this.observed.entrySet()
			.stream()
			.filter((entry) -> entry.getValue().local)
			.map(Map.Entry::getKey)
			.toList();
	}

	/**
	 * Start buffering the changes to a map for listeners in this process.
	 */
	void observe(ReplicatedMap<?, ?> map) {
		observation(map).local = true;
	}

	private <K, V> Observation observation(ReplicatedMap<K, V> map) {
		return this.observed.computeIfAbsent(map.name(), (_) -> {
			Observation observation = new Observation(this.nanoTime.getAsLong() + SUBSCRIPTION_NANOS);
			observation.skippedUpTo(this.feed.listen(map, new ChangeListener<>() {

				@Override
				public void onChange(Change<K, V> change) {
					if (!RecentChanges.this.feed.isMoving()) {
						add(change, observation);
					}
				}

				@Override
				public void onRestore() {
					RecentChanges.this.ring.restart(RecentChanges.this.feed.appliedNumber());
				}

			}));
			return observation;
		});
	}

	private void add(Change<?, ?> change, Observation observation) {
		long nowNanos = this.nanoTime.getAsLong();
		this.ring.setShared(this.sharedUntilNanos - nowNanos > 0);
		if (observation.local || observation.subscribedUntilNanos - nowNanos > 0) {
			this.ring.add(change);
		}
		else {
			observation.skippedUpTo(change.opNumber());
		}
	}

	boolean hasMap(String name) {
		return this.maps.find(name) != null;
	}

	/**
	 * Start or renew the client subscription to a map.
	 * @return the op-number after which the map's changes are buffered, or {@code null}
	 * if this release has no such map
	 */
	@Nullable Long subscribe(String name) {
		ReplicatedMap<?, ?> map = this.maps.find(name);
		if (map == null) {
			return null;
		}
		long untilNanos = this.nanoTime.getAsLong() + SUBSCRIPTION_NANOS;
		this.sharedUntilNanos = untilNanos;
		Observation observation = observation(map);
		observation.subscribedUntilNanos = untilNanos;
		return observation.skippedNumber.get();
	}

	@ReplicatedQuery("vr.changes")
	FindChanges.Page find(FindChanges query) {
		return findWithOrigins(new FindChangesWithOrigins(query)).page();
	}

	/**
	 * Find changes for a client-only application.
	 * @param request the maps and the op-number after which to start
	 */
	@ReplicatedQuery("vr.changes.with-origins")
	PageWithOrigins findWithOrigins(FindChangesWithOrigins request) {
		FindChanges query = request.query();
		long upTo = this.feed.appliedNumber();
		long incomplete = 0;
		List<String> unknown = new ArrayList<>();
		for (String name : query.maps()) {
			Long since = subscribe(name);
			if (since != null) {
				incomplete = Math.max(incomplete, since);
			}
			else {
				unknown.add(name);
			}
		}
		List<Change<?, ?>> changes = new ArrayList<>();
		long last = read(query, upTo, changes);
		// Ask the ring buffer what it has dropped only after reading from it, because it
		// may drop changes during the read
		incomplete = Math.max(incomplete, this.ring.droppedNumber());
		boolean missed = query.after() < incomplete;
		EventsMissed move = this.ring.lastMove();
		boolean moved = !missed && move != null && move.opNumber() > query.after() && move.opNumber() <= last;
		if (missed) {
			changes.clear();
		}
		FindChanges.Page page = new FindChanges.Page(missed, missed ? Math.max(upTo, incomplete) : last,
				changes.stream().map(Change::encoded).toList(), unknown.isEmpty() ? null : unknown,
				partitioned().isEmpty() ? null : partitioned(), moved ? Boolean.TRUE : null);
		return new PageWithOrigins(page, changes.stream().map(Change::origin).toList());
	}

	private List<String> partitioned() {
		List<String> names = this.partitioned;
		if (names == null) {
			names = this.maps.all().stream().filter(PartitionedMap.class::isInstance).map(TypedMap::name).toList();
			this.partitioned = names;
		}
		return names;
	}

	/**
	 * Add the next changes to the given list.
	 * @return the op-number after which the next query should continue
	 */
	private long read(FindChanges query, long upTo, List<Change<?, ?>> changes) {
		long end = this.ring.end();
		long first = end;
		while (first > this.ring.start() && opNumber(first - 1) > query.after()) {
			first--;
		}
		long bytes = 0;
		long last = query.after();
		for (long position = first; position < end && opNumber(position) <= upTo; position++) {
			ChangeRecord next = this.ring.get(position);
			if (next == null || (bytes > MAX_PAGE_BYTES && next.change().opNumber() > last)) {
				return last;
			}
			last = next.change().opNumber();
			if (query.maps().contains(next.change().map())) {
				changes.add(next.change());
				bytes += next.change().bytes();
			}
		}
		return Math.max(query.after(), upTo);
	}

	private long opNumber(long position) {
		ChangeRecord changeRecord = this.ring.get(position);
		return (changeRecord != null) ? changeRecord.change().opNumber() : -1;
	}

	/**
	 * Tracks whether a map's changes are buffered for local listeners or for clients, and
	 * since which op-number.
	 */
	private static final class Observation {

		/** The op-number up to which changes may not have been buffered. */
		private final AtomicLong skippedNumber = new AtomicLong();

		private volatile boolean local;

		private volatile long subscribedUntilNanos;

		Observation(long subscribedUntilNanos) {
			this.subscribedUntilNanos = subscribedUntilNanos;
		}

		void skippedUpTo(long opNumber) {
			this.skippedNumber.accumulateAndGet(opNumber, Math::max);
		}

	}

}
