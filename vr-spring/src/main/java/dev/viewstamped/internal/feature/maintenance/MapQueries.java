package dev.viewstamped.internal.feature.maintenance;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.EntryRange;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.feature.maintenance.EntryRefusal.Kind;
import dev.viewstamped.internal.feature.maintenance.Inventory.MapType;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.KeyScan;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.LocalQuery;
import dev.viewstamped.internal.spi.log.UserText;
import dev.viewstamped.internal.support.Listing;
import org.jspecify.annotations.Nullable;

/**
 * Handles the queries with which operators inspect maps.
 */
public final class MapQueries {

	/**
	 * The number of bytes at which a page of entries ends, because query results are
	 * limited in size.
	 */
	private static final int MAX_PAGE_BYTES = 256 * 1024;

	/** The criteria that can be combined. */
	private static final List<Set<String>> BY_KEY = List.of(Set.of("key"), Set.of("prefix"), Set.of("start", "end"));

	private static final List<Set<String>> BY_INDEX = List.of(Set.of("index", "partition", "value"),
			Set.of("index", "partition", "prefix"), Set.of("index", "partition", "start", "end"));

	private final ReplicatedMaps maps;

	public MapQueries(ReplicatedMaps maps) {
		this.maps = maps;
	}

	@ReplicatedQuery
	Inventory inventory(TakeInventory query) {
		return Inventory.of(this.maps.handlers().forReading(MapStatus.MAP), this.maps);
	}

	/**
	 * Return a page of the selected entries. The library's maps are never listed, because
	 * they contain credentials, such as session IDs and idempotency keys.
	 */
	@ReplicatedQuery
	SelectedEntries select(SelectEntries query) {
		try {
			return query.criteria().isEmpty() ? browse(query) : search(query);
		}
		catch (EntryRefusal.Raised ex) {
			return SelectedEntries.refused(ex.refusal());
		}
		catch (HandlerRefusal ex) {
			return SelectedEntries.refused(new EntryRefusal(Kind.CONFLICT, String.valueOf(ex.getMessage()), null));
		}
	}

	/**
	 * Answer the client of an earlier release.
	 * @return the page, or {@code null} if there is no such map
	 */
	@ReplicatedQuery
	@Nullable Listing<ListedEntry> list(ListEntries query) {
		SelectEntries all = new SelectEntries(query.map(), Map.of(), false, query.from(), query.size(), query.values());
		try {
			return (query.key() != null) ? lookUp(all, EntryLocator.of(query.map(), this.maps).locate(query.key()))
					: browse(all).page();
		}
		catch (EntryRefusal.Raised ex) {
			if (ex.refusal().kind() == Kind.NOT_FOUND) {
				return null;
			}
			throw new HandlerRefusal(ex.refusal().message(), CommandRejectedException.Reason.OTHER);
		}
	}

	private SelectedEntries search(SelectEntries query) {
		Set<String> names = new TreeSet<>(query.criteria().keySet());
		if ((names.contains("index") ? BY_INDEX : BY_KEY).stream().noneMatch((known) -> known.containsAll(names))) {
			throw Kind.INVALID.because(("%s cannot be used like this. Pass 'key', 'prefix', or 'start' and 'end'. "
					+ "With 'index', pass 'value' instead of 'key'")
				.formatted(names));
		}
		EntryLocator<?, ?> locator = EntryLocator.of(query.map(), this.maps);
		String key = query.criteria().get("key");
		if (key != null) {
			return new SelectedEntries(lookUp(query, locator.locate(key)), false, null);
		}
		EntryRange<?, ?> entries = locator.select(query.criteria());
		KeyScan scan = KeyScan.of(query.descending() ? entries.descending() : entries, query.position());
		return new SelectedEntries(page(query, scan), false, null);
	}

	private Listing<ListedEntry> lookUp(SelectEntries query, byte[] key) {
		return page(query, scan(query, new KeyRange(key, KeyRange.successor(key), false), (_) -> true));
	}

	/**
	 * List this group's part of a map, which need not be declared or have readable keys.
	 */
	private SelectedEntries browse(SelectEntries query) {
		String name = query.map();
		StateView state = this.maps.handlers().forReading(name);
		MapType kind = MapType.of(name, this.maps);
		if (kind == MapType.LIBRARY || (kind == MapType.UNDECLARED && state.tree(name).size() == 0)) {
			throw Kind.NOT_FOUND.because("There is no map named '%s'".formatted(UserText.of(name)));
		}
		TypedMap<?, ?> map = this.maps.find(name);
		if (map != null) {
			new EntryLocator<>(map, state).enter(null);
		}
		boolean partitioned = (map != null && state.tree(name).size() == 0) ? map.isPartitioned()
				: PartitionedMaps.in(state.tree(PartitionedMaps.TREE)).containsKey(name);
		BitSet slots = state.ownership().owned();
		boolean partial = partitioned && slots.cardinality() < Partition.SLOTS;
		KeyRange range = query.descending() ? KeyRange.ALL.inDescendingOrder() : KeyRange.ALL;
		// Before and after a move, a group also has entries that belong to another one
		KeyScan scan = scan(query, range, (key) -> !partial || slots.get(Partition.slotOf(key)));
		return new SelectedEntries(page(query, scan), partial, null);
	}

	private KeyScan scan(SelectEntries query, KeyRange range, Predicate<byte[]> filter) {
		StateView state = this.maps.handlers().forReading(query.map());
		ExpiryTimes expiry = state.expiry(query.map());
		return KeyScan.of(range.afterPosition(query.position()).cursor(state.tree(query.map())),
				filter.and((key) -> !expiry.isExpired(key)));
	}

	private Listing<ListedEntry> page(SelectEntries query, KeyScan scan) {
		boolean more = scan.next().getAsBoolean();
		for (long skip = query.offset(); more && skip > 0; skip--) {
			more = scan.next().getAsBoolean();
		}
		List<ListedEntry> entries = new ArrayList<>();
		byte[] last = KeyRange.MIN_KEY;
		long bytes = 0;
		while (more && entries.size() < query.size() && bytes < MAX_PAGE_BYTES) {
			entries.add(describe(query, scan.key().get()));
			bytes += entries.getLast().bytes();
			last = scan.position().get();
			more = scan.next().getAsBoolean();
		}
		String next = query.values() ? KeyRange.position(last) : String.valueOf(query.offset() + entries.size());
		return new Listing<>(entries, more ? next : null);
	}

	private ListedEntry describe(SelectEntries query, byte[] key) {
		StateView state = this.maps.handlers().forReading(query.map());
		byte[] value = Objects.requireNonNull(state.tree(query.map()).get(key), "An index refers to a missing entry");
		long expiryNanos = state.expiry(query.map()).timeOf(key);
		Instant expiresAt = (expiryNanos != ExpiryTimes.NEVER) ? Instant.ofEpochSecond(0, expiryNanos) : null;
		long bytes = (long) StateSize.ENTRY_OVERHEAD_BYTES + key.length + value.length;
		if (!query.values()) {
			return new ListedEntry(null, null, null, bytes, expiresAt);
		}
		TypedMap<?, ?> map = this.maps.find(query.map());
		String json = (map != null) ? KeyText.toJson(key, map.keyCodec()) : null;
		return new ListedEntry(json, (json != null) ? null : KeyText.percentEncode(key),
				new String(value, StandardCharsets.UTF_8), bytes, expiresAt);
	}

	/**
	 * Query for the {@link Inventory} of the replica that answers.
	 */
	@ReplicatedName("vr.maps.inventory")
	public record TakeInventory() implements LocalQuery<Inventory> {

	}

	/**
	 * Query for a page of a map.
	 *
	 * @param map the name of the map
	 * @param criteria the operator's parameters. The replica parses them, because a
	 * client may not know their types, and refuses those that it does not know
	 * @param descending whether to start at the upper end
	 * @param from the position that the previous page returned, or {@code null} for the
	 * first page. It contains a key, so it is a numeric offset if keys are withheld
	 * @param size the maximum number of entries
	 * @param values whether to include keys and values
	 */
	@ReplicatedName("vr.maps.select")
	public record SelectEntries(String map, Map<String, String> criteria, boolean descending, @Nullable String from,
			int size, boolean values) implements LocalQuery<SelectedEntries> {

		public boolean hasValidPosition() {
			return this.from == null || this.from.isEmpty()
					|| (this.values ? KeyRange.isPosition(this.from) : this.from.matches("\\d{1,18}"));
		}

		@Nullable String position() {
			return this.values ? this.from : null;
		}

		long offset() {
			return (this.values || this.from == null || this.from.isEmpty()) ? 0 : Long.parseLong(this.from);
		}

	}

	/**
	 * The result of {@link SelectEntries}.
	 *
	 * @param page the entries
	 * @param partial whether other groups may have further ones
	 * @param refusal why the page is empty, if the query was refused
	 */
	public record SelectedEntries(Listing<ListedEntry> page, boolean partial, @Nullable EntryRefusal refusal) {

		static SelectedEntries refused(EntryRefusal refusal) {
			return new SelectedEntries(new Listing<>(List.of(), null), false, refusal);
		}

	}

	/**
	 * The query that clients of earlier releases send instead of {@link SelectEntries}.
	 *
	 * @param map the name of the map
	 * @param from the position that the previous page returned
	 * @param size the maximum number of entries
	 * @param values whether to include keys and values
	 * @param key the encoded key of the only entry to list, if any
	 */
	@ReplicatedName("vr.maps.entries")
	public record ListEntries(String map, @Nullable String from, int size, boolean values,
			byte @Nullable [] key) implements LocalQuery<@Nullable Listing<ListedEntry>> {

	}

	/**
	 * An entry of a map.
	 *
	 * @param key the key as JSON, or {@code null} if it was withheld or cannot be decoded
	 * @param rawKey the percent-encoded bytes of a key that cannot be decoded
	 * @param value the stored JSON, or {@code null} if it was withheld
	 * @param bytes the size, as the quota counts it
	 * @param expiresAt the expiry time, if there is one
	 */
	public record ListedEntry(@Nullable String key, @Nullable String rawKey, @Nullable String value, long bytes,
			@Nullable Instant expiresAt) {

	}

}
