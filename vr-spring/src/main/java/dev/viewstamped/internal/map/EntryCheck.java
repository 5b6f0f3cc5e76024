package dev.viewstamped.internal.map;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.internal.json.RenamedPropertyException;
import dev.viewstamped.internal.json.mapper.ExactJson;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * Compares the stored entries of a map with this release's classes and index functions.
 * Its messages contain no keys or values.
 */
public final class EntryCheck<V> {

	/** Why a stored key that can be read is not found. */
	public static final String CHANGED_KEY = "The key's constructor changes the stored key. Restore the old constructor, "
			+ "and move the entries to a new map with migrate()";

	private static final int SAMPLE_ENTRIES = 2000;

	private static final long SAMPLE_BYTES = 8 << 20;

	private static final long FIRST_BYTES = 64 << 10;

	private final TypedMap<?, V> map;

	private final StateView state;

	private final Map<MapIndex<?, ?, V>, Long> disagreements = new LinkedHashMap<>();

	private final boolean lacksMigration;

	private final boolean awaitsMigration;

	private long checked;

	private long checkedBytes;

	private long unreadable;

	/** Where the first unreadable value fails, or an empty string. */
	private String unreadableProperty = "";

	/**
	 * The message about the last entry that has an unknown and lacks a declared property.
	 */
	private @Nullable String rename;

	private final boolean sampling;

	/** Whether a sampled entry suggests that others are unreadable. */
	private boolean inconclusive;

	private long hidden;

	private byte @Nullable [] unreadableKey;

	private EntryCheck(TypedMap<?, V> map, StateView state, long stride, byte @Nullable [] included, long maxBytes) {
		this.map = map;
		this.sampling = stride > 1;
		this.state = state;
		this.lacksMigration = map.missingMigration(state) != null;
		this.awaitsMigration = Stream.concat(map.migrations().stream(), map.requiredMigrations().stream())
			.anyMatch((migration) -> !migration.isComplete(state));
		if (map.isOfLibrary() || map.keyProblem(state) != null || this.lacksMigration) {
			return;
		}
		ExpiryTimes expiry = state.expiry(map);
		Ownership ownership = state.ownership();

		// Choose at random, because a fixed stride can miss a pattern in the keys
		SplittableRandom random = new SplittableRandom(0);
		for (Cursor cursor = state.tree(map.name()).cursor(null, null); this.checkedBytes < maxBytes
				&& cursor.next();) {
			if ((random.nextLong(stride) == 0 || (included != null && Arrays.equals(included, cursor.key())))
					&& !expiry.isExpired(cursor.key()) && !ownership.isForeign(map.partitionAt(cursor.key()))) {
				check(cursor.key(), cursor.value());
			}
		}
	}

	public static EntryCheck<?> ofAll(TypedMap<?, ?> map, StateView state) {
		return new EntryCheck<>(map, state, 1, null, Long.MAX_VALUE);
	}

	/** Check as many entries as a call can afford. */
	static EntryCheck<?> ofFirst(TypedMap<?, ?> map, StateView state) {
		return new EntryCheck<>(map, state, 1, null, FIRST_BYTES);
	}

	/** Check the entries with the given keys, as far as they exist. */
	static EntryCheck<?> ofKeys(TypedMap<?, ?> map, StateView state, List<byte[]> keys) {
		EntryCheck<?> check = new EntryCheck<>(map, state, 1, null, 0);
		Tree entries = state.tree(map.name());
		ExpiryTimes expiry = state.expiry(map);
		for (byte[] key : keys) {
			byte[] value = entries.get(key);
			if (value != null && !expiry.isExpired(key) && !state.ownership().isForeign(map.partitionAt(key))) {
				check.check(key, value);
			}
		}
		return check;
	}

	/**
	 * Check some of the entries, or all if a rename may affect only a few.
	 * @param included a key to check in any case
	 */
	public static EntryCheck<?> ofSample(TypedMap<?, ?> map, StateView state, byte @Nullable [] included) {
		Tree entries = state.tree(map.name());
		EntryCheck<?> sample = new EntryCheck<>(map, state,
				1 + Math.max(entries.size() / SAMPLE_ENTRIES, entries.sizeBytes() / SAMPLE_BYTES), included,
				Long.MAX_VALUE);
		return (sample.inconclusive && sample.unreadableKey == null) ? ofAll(map, state) : sample;
	}

	public String mapName() {
		return this.map.name();
	}

	/** Return whether the entries may have an old form, so they are only read. */
	public boolean awaitsMigration() {
		return this.awaitsMigration;
	}

	private void check(byte[] key, byte[] stored) {
		this.checked++;
		this.checkedBytes += key.length + stored.length;
		V value;
		try {
			this.map.keyCodec().decode(key);
			value = this.map.valueCodec().decode(stored);
		}
		catch (IllegalArgumentException ex) {
			this.unreadableKey = key;
			if (ex.getCause() instanceof RenamedPropertyException) {
				this.rename = ex.getMessage();
			}
			if (this.unreadable++ == 0 && ex.getCause() instanceof JacksonException cause) {
				this.unreadableProperty = ExactJson.propertyOf(cause);
			}
			return;
		}
		if (!this.map.keyCodec().finds(key)) {
			this.hidden++;
			this.unreadableKey = key;
		}
		if (this.sampling && !this.inconclusive) {
			this.inconclusive = this.map.valueCodec().dependsOnNull(stored);
		}
		if (this.awaitsMigration) {
			return;
		}
		for (MapIndex<?, ?, V> index : this.map.indexes()) {
			if (index.phase(this.state) == MapStatus.Phase.COMPLETE && !agrees(index, key, value)) {
				this.disagreements.merge(index, 1L, Long::sum);
			}
		}
	}

	private boolean agrees(MapIndex<?, ?, V> index, byte[] key, V value) {
		List<byte[]> stored = IndexTree.indexKeys(this.state.tree(index.treeName()), key);
		try {
			return Arrays.deepEquals(stored.toArray(), index.indexKeys(key, value).toArray());
		}
		catch (RuntimeException _) {
			// The function that has built the index did not fail for this entry
			return false;
		}
	}

	public Stream<String> changedIndexes() {
		return this.disagreements.entrySet()
			.stream()
			.map((found) -> ("The function of the %s disagrees with the stored index for %s of %s checked entries, so its calls are "
					+ "rejected until the primary has rebuilt it. An instance does that once for each start. Make sure that the function "
					+ "depends only on the value. If you change it, give the index a new name, so that the old release can still use its own")
				.formatted(found.getKey(), found.getValue(), this.checked));
	}

	public Set<String> disagreeingTrees() {
		return this.disagreements.keySet().stream().map(MapIndex::treeName).collect(Collectors.toSet());
	}

	/** Return the key of an entry that this release cannot read or find, if any. */
	public byte @Nullable [] unreadableKey() {
		return this.unreadableKey;
	}

	public StateCheck result() {
		return this.lacksMigration ? StateCheck.REFUSED
				: (this.unreadableKey != null) ? StateCheck.UNREADABLE : StateCheck.PASSED;
	}

	/** Return everything that the check has found. */
	public Stream<String> warnings() {
		return Stream.concat(failures(), changedIndexes());
	}

	/** Describe the entries that this release cannot read or find. */
	public Stream<String> failures() {
		String remedy = (this.rename != null) ? this.rename
				: "Restore the old type or name, and convert them with migrate(). To see all reasons, check a backup file with VrBackupCheck";
		String failures = "This release cannot read %s of %s checked entries of '%s'%s. They are still stored. %s"
			.formatted(this.unreadable, this.checked, this.map.name(), this.unreadableProperty.isEmpty() ? ""
					: ", for example at the property '%s'".formatted(this.unreadableProperty), remedy);
		String misses = "This release cannot find %s of %s checked entries of '%s'. %s".formatted(this.hidden,
				this.checked, this.map.name(), CHANGED_KEY);
		return Stream.concat(Stream.ofNullable((this.unreadable > 0) ? failures : null),
				Stream.ofNullable((this.hidden > 0) ? misses : null));
	}

}
