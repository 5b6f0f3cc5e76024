package dev.viewstamped.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.service.ChangeFeed;
import dev.viewstamped.service.ChangeListener;
import dev.viewstamped.service.EncodedChange;
import dev.viewstamped.service.ReplicatedMaps;

import org.springframework.core.ResolvableType;

/**
 * Buffers the recent committed changes to watched maps, and serves them to local
 * listeners and to client-only applications that poll for them.
 */
public final class RecentChanges {

	/** Some seconds of a busy group. */
	private static final int MOST_CHANGES = 1 << 16;

	private static final long MOST_BYTES = 16 << 20;

	private static final long MOST_BYTES_OF_PAGE = 1 << 20;

	private final ReplicatedMaps maps;

	private final ChangeFeed feed;

	private final ChangeRing ring = new ChangeRing(MOST_CHANGES, MOST_BYTES);

	/** The maps, with the position from which on their changes are here. */
	private final Map<String, Long> observed = new ConcurrentHashMap<>();

	/**
	 * Create a buffer that nobody has asked for anything.
	 * @param maps the maps of this application
	 * @param feed tells what the replica of this process applies, if there is one
	 */
	public RecentChanges(ReplicatedMaps maps, ChangeFeed feed) {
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
	 * Keep the changes of a map from now on.
	 * @return position in the log from which on they are here
	 */
	<K, V> long observe(ReplicatedMap<K, V> map) {
		return this.observed.computeIfAbsent(map.name(), (name) -> this.feed.listen(map, new ChangeListener<>() {

			@Override
			public void changed(Change<K, V> change) {
				RecentChanges.this.ring.add(change);
			}

			@Override
			public void restored() {
				RecentChanges.this.ring.restart(RecentChanges.this.feed.appliedNumber());
			}

		}));
	}

	/**
	 * Find changes for an application without a replica. That somebody asks is why the
	 * changes of a map are kept.
	 * @param query what it wants
	 * @return the changes
	 */
	@ReplicatedQuery("vr.changes")
	FindChanges.Page find(FindChanges query) {
		this.ring.share();
		long upTo = this.feed.appliedNumber();
		long incomplete = 0;
		for (String name : query.maps()) {
			incomplete = Math.max(incomplete,
					observe(this.maps.listenedTo(name, ResolvableType.forClass(MapChange.class), false)));
		}
		FindChanges.Page page = read(query, upTo);
		// Asked last, as changes may have been dropped meanwhile
		incomplete = Math.max(incomplete, this.ring.droppedNumber());
		return (query.after() >= incomplete) ? page : new FindChanges.Page(true, Math.max(upTo, incomplete), List.of());
	}

	private FindChanges.Page read(FindChanges query, long upTo) {
		long end = this.ring.end();
		long first = end;
		while (first > this.ring.begin() && opNumber(first - 1) > query.after()) {
			first--;
		}
		List<EncodedChange> changes = new ArrayList<>();
		long bytes = 0;
		long last = query.after();
		for (long position = first; position < end && opNumber(position) <= upTo; position++) {
			Occurrence next = this.ring.get(position);
			if (next == null || (bytes > MOST_BYTES_OF_PAGE && next.change().opNumber() > last)) {
				return new FindChanges.Page(false, last, changes);
			}
			last = next.change().opNumber();
			if (query.maps().contains(next.change().map())) {
				changes.add(next.change().encoded());
				bytes += next.change().bytes();
			}
		}
		return new FindChanges.Page(false, Math.max(query.after(), upTo), changes);
	}

	private long opNumber(long position) {
		Occurrence occurrence = this.ring.get(position);
		return (occurrence != null) ? occurrence.change().opNumber() : -1;
	}

}
