package dev.viewstamped.internal.feature.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.service.execution.ChangeFeed;
import dev.viewstamped.internal.service.execution.ChangeListener;
import dev.viewstamped.internal.service.execution.EncodedChange;
import dev.viewstamped.internal.service.map.ReplicatedMaps;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the recent committed changes to watched maps, and serves them to local
 * listeners and to client-only applications that poll for them.
 */
final class RecentChanges {

	/** Some seconds of a busy group. */
	private static final int MOST_CHANGES = 1 << 16;

	private static final long MOST_BYTES_OF_PAGE = 1 << 20;

	/** How long changes are buffered for clients after the last sign of one. */
	static final long SUBSCRIPTION_NANOS = TimeUnit.MINUTES.toNanos(5);

	private final ReplicatedMaps maps;

	private final ChangeFeed feed;

	private final ChangeRing ring;

	private final Map<String, Observation> observed = new ConcurrentHashMap<>();

	private final LongSupplier nanoTime;

	/** When the last subscription of a client expires. */
	private volatile long sharedUntilNanos;

	/**
	 * Create a buffer that nobody has asked for anything.
	 * @param maps the maps of this application
	 * @param feed tells what the replica of this process applies, if there is one
	 * @param maxBytes the bound of the buffered keys and values
	 * @param nanoTime a monotonic clock
	 */
	RecentChanges(ReplicatedMaps maps, ChangeFeed feed, long maxBytes, LongSupplier nanoTime) {
		this.ring = new ChangeRing(MOST_CHANGES, maxBytes);
		this.nanoTime = nanoTime;
		this.sharedUntilNanos = nanoTime.getAsLong();
		this.maps = maps;
		this.feed = feed;
	}

	ChangeRing ring() {
		return this.ring;
	}

	/**
	 * The names of the maps whose changes are kept here.
	 */
	Set<String> observed() {
		return this.observed.keySet();
	}

	/**
	 * Buffer the changes of a map from now on, for listeners in this process.
	 */
	void observe(ReplicatedMap<?, ?> map) {
		observation(map).local = true;
	}

	private <K, V> Observation observation(ReplicatedMap<K, V> map) {
		return this.observed.computeIfAbsent(map.name(), (name) -> {
			Observation observation = new Observation(this.nanoTime.getAsLong() + SUBSCRIPTION_NANOS);
			observation.skippedUpTo(this.feed.listen(map, new ChangeListener<>() {

				@Override
				public void changed(Change<K, V> change) {
					add(change, observation);
				}

				@Override
				public void restored() {
					RecentChanges.this.ring.restart(RecentChanges.this.feed.appliedNumber());
				}

			}));
			return observation;
		});
	}

	private void add(ChangeListener.Change<?, ?> change, Observation observation) {
		long nowNanos = this.nanoTime.getAsLong();
		this.ring.share(this.sharedUntilNanos - nowNanos > 0);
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
	 * Start or renew the subscription of clients to a map.
	 * @return position in the log from which on they are here; {@code null} if this
	 * release has no such map
	 */
	@Nullable Long share(String name) {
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

	/**
	 * Find changes for an application without a replica.
	 * @param query what it wants
	 * @return the changes
	 */
	@ReplicatedQuery("vr.changes")
	FindChanges.Page find(FindChanges query) {
		long upTo = this.feed.appliedNumber();
		long incomplete = 0;
		List<String> unknown = new ArrayList<>();
		for (String name : query.maps()) {
			Long since = share(name);
			if (since != null) {
				incomplete = Math.max(incomplete, since);
			}
			else {
				unknown.add(name);
			}
		}
		List<EncodedChange> changes = new ArrayList<>();
		long last = read(query, upTo, changes);
		// Asked last, as changes may have been dropped meanwhile
		incomplete = Math.max(incomplete, this.ring.droppedNumber());
		boolean missed = query.after() < incomplete;
		return new FindChanges.Page(missed, missed ? Math.max(upTo, incomplete) : last, missed ? List.of() : changes,
				unknown.isEmpty() ? null : unknown);
	}

	/**
	 * Add the next changes to a list.
	 * @return position in the log from which to go on
	 */
	private long read(FindChanges query, long upTo, List<EncodedChange> changes) {
		long end = this.ring.end();
		long first = end;
		while (first > this.ring.begin() && opNumber(first - 1) > query.after()) {
			first--;
		}
		long bytes = 0;
		long last = query.after();
		for (long position = first; position < end && opNumber(position) <= upTo; position++) {
			ChangeRecord next = this.ring.get(position);
			if (next == null || (bytes > MOST_BYTES_OF_PAGE && next.change().opNumber() > last)) {
				return last;
			}
			last = next.change().opNumber();
			if (query.maps().contains(next.change().map())) {
				changes.add(next.change().encoded());
				bytes += next.change().bytes();
			}
		}
		return Math.max(query.after(), upTo);
	}

	private long opNumber(long position) {
		ChangeRecord occurrence = this.ring.get(position);
		return (occurrence != null) ? occurrence.change().opNumber() : -1;
	}

	/**
	 * For whom the changes of one map are buffered, and from which op-number.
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
