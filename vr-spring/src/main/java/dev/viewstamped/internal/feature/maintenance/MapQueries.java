package dev.viewstamped.internal.feature.maintenance;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.feature.maintenance.Inventory.MapType;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.LocalQuery;
import dev.viewstamped.internal.support.Listing;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Handles the queries with which operators inspect maps.
 */
public final class MapQueries {

	/**
	 * The number of bytes at which a page of entries ends, because query results are
	 * limited in size.
	 */
	private static final int MAX_PAGE_BYTES = 256 * 1024;

	private final ReplicatedMaps maps;

	public MapQueries(ReplicatedMaps maps) {
		this.maps = maps;
	}

	@ReplicatedQuery
	Inventory inventory(TakeInventory query) {
		return Inventory.of(this.maps.handlers().forReading(MapStatus.MAP), this.maps);
	}

	/**
	 * Return a page, or {@code null} if there is no such map. The library's maps are
	 * never listed, because they contain credentials, such as session IDs and idempotency
	 * keys.
	 */
	@ReplicatedQuery
	@Nullable Listing<ListedEntry> list(ListEntries query) {
		StateView state = this.maps.handlers().forReading(query.map());
		MapType kind = MapType.of(query.map(), this.maps);
		Tree tree = state.tree(query.map());
		if (kind == MapType.LIBRARY || (kind == MapType.UNDECLARED && tree.size() == 0)) {
			return null;
		}
		if (query.key() != null) {
			checkLookup(query.map(), query.key(), state);
		}
		// A page cursor normally contains the last key. If the caller may not see keys,
		// use a numeric offset instead
		long offset = query.values() ? 0 : parseOffset(query.from());
		byte[] key = query.key();
		Cursor cursor = (key != null) ? tree.cursor(key, KeyRange.successor(key))
				: KeyRange.ALL.afterPosition(query.values() ? query.from() : null).cursor(tree);
		boolean more = cursor.next();
		for (long skipped = 0; more && skipped < offset; skipped++) {
			more = cursor.next();
		}
		ExpiryTimes expiry = state.expiry(query.map());
		List<ListedEntry> entries = new ArrayList<>();
		byte[] last = KeyRange.MIN_KEY;
		for (long bytes = 0; more && entries.size() < query.size() && bytes < MAX_PAGE_BYTES; more = cursor.next()) {
			last = cursor.key();
			ListedEntry entry = describe(query, last, cursor.value(), expiry.timeOf(last));
			entries.add(entry);
			bytes += entry.bytes();
		}
		String next = query.values() ? KeyRange.position(last) : String.valueOf(offset + entries.size());
		return new Listing<>(entries, more ? next : null);
	}

	private static long parseOffset(@Nullable String from) {
		return (from != null && !from.isEmpty()) ? Long.parseLong(from) : 0;
	}

	/** Reject a lookup that would miss its entry, which would look like lost data. */
	private void checkLookup(String name, byte[] key, StateView state) {
		TypedMap<?, ?> map = this.maps.find(name);
		String problem = (map != null) ? whyMissed(map, key, state) : null;
		if (problem != null) {
			throw new HandlerRefusal(problem, CommandRejectedException.Reason.OTHER);
		}
	}

	private static @Nullable String whyMissed(TypedMap<?, ?> map, byte[] key, StateView state) {
		if (state.ownership().isForeign(map.partitionAt(key))) {
			return "Another group has this key. Ask a member of the group that /actuator/vr/groups/%s/{partition key} names"
				.formatted(map.name());
		}
		if (!map.isPartitioned() && !state.ownership().ownsGlobalState()) {
			return "The map '%s' is not partitioned. Ask a member of group 0".formatted(map.name());
		}
		return map.keyProblem(state);
	}

	private ListedEntry describe(ListEntries query, byte[] key, byte[] value, long expiryNanos) {
		Instant expiresAt = (expiryNanos != ExpiryTimes.NEVER) ? Instant.ofEpochSecond(0, expiryNanos) : null;
		long bytes = (long) StateSize.ENTRY_OVERHEAD_BYTES + key.length + value.length;
		if (!query.values()) {
			return new ListedEntry(null, null, null, bytes, expiresAt);
		}
		String json = keyAsJson(this.maps.find(query.map()), key);
		return new ListedEntry(json, (json != null) ? null : percentEncode(key),
				new String(value, StandardCharsets.UTF_8), bytes, expiresAt);
	}

	private static @Nullable String keyAsJson(@Nullable TypedMap<?, ?> map, byte[] key) {
		try {
			return (map != null && map.keyCodec().finds(key))
					? JsonMapper.shared().writeValueAsString(map.keyCodec().underlying().decode(key)) : null;
		}
		catch (IllegalArgumentException | JacksonException _) {
			// This release cannot decode the key, so it is listed as raw bytes instead
			return null;
		}
	}

	private static String percentEncode(byte[] key) {
		StringBuilder text = new StringBuilder();
		for (byte each : key) {
			boolean printable = each >= ' ' && each <= '~' && each != '%';
			text.append(printable ? String.valueOf((char) each) : "%%%02X".formatted(each));
		}
		return text.toString();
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
	 * @param from the position that the previous page returned, or {@code null} for the
	 * first page
	 * @param size the maximum number of entries
	 * @param values whether to include keys and values
	 * @param key the encoded key of the only entry to list, if any
	 */
	@ReplicatedName("vr.maps.entries")
	public record ListEntries(String map, @Nullable String from, int size, boolean values,
			byte @Nullable [] key) implements LocalQuery<@Nullable Listing<ListedEntry>> {

		/**
		 * Return whether {@code from} is a valid page cursor: an encoded key if values
		 * are requested, and a numeric offset otherwise.
		 */
		public boolean hasValidPosition() {
			return this.from == null || this.from.isEmpty()
					|| (this.values ? KeyRange.isPosition(this.from) : this.from.matches("\\d{1,18}"));
		}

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
