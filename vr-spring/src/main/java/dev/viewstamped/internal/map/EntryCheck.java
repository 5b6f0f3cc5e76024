package dev.viewstamped.internal.map;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import dev.viewstamped.internal.json.RenamedProperties;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;

/**
 * Compares the stored entries of a map with this release's classes and index functions.
 * Its messages contain no keys or values.
 */
public final class EntryCheck<V> {

	private static final int SAMPLE_ENTRIES = 2000;

	private static final long SAMPLE_BYTES = 8 << 20;

	private final TypedMap<?, V> map;

	private final StateView state;

	private final Map<MapIndex<?, ?, V>, Long> disagreements = new LinkedHashMap<>();

	private final RenamedProperties renamed = new RenamedProperties();

	private long checked;

	private long unreadable;

	private EntryCheck(TypedMap<?, V> map, StateView state, long stride) {
		this.map = map;
		this.state = state;
		if (map.isOfLibrary() || map.keyProblem(state) != null || awaitsMigration()) {
			return;
		}
		ExpiryTimes expiry = state.expiry(map);
		Ownership ownership = state.ownership();
		// Choose at random, because a fixed stride can miss a pattern in the keys
		SplittableRandom random = new SplittableRandom(0);
		for (Cursor cursor = state.tree(map.name()).cursor(null, null); cursor.next();) {
			if (random.nextLong(stride) == 0 && !expiry.isExpired(cursor.key())
					&& !ownership.isForeign(map.partitionAt(cursor.key()))) {
				check(cursor.key(), cursor.value());
			}
		}
	}

	public static EntryCheck<?> ofAll(TypedMap<?, ?> map, StateView state) {
		return new EntryCheck<>(map, state, 1);
	}

	public static EntryCheck<?> ofSample(TypedMap<?, ?> map, StateView state) {
		Tree entries = state.tree(map.name());
		return new EntryCheck<>(map, state,
				1 + Math.max(entries.size() / SAMPLE_ENTRIES, entries.sizeBytes() / SAMPLE_BYTES));
	}

	public String mapName() {
		return this.map.name();
	}

	/** Return whether the map was skipped, because its entries may have an old form. */
	public boolean awaitsMigration() {
		return Stream.concat(this.map.migrations().stream(), this.map.requiredMigrations().stream())
			.anyMatch((migration) -> !migration.isComplete(this.state));
	}

	private void check(byte[] key, byte[] stored) {
		this.checked++;
		V value;
		try {
			this.map.keyCodec().decode(key);
			value = this.map.valueCodec().decode(stored);
		}
		catch (IllegalArgumentException ex) {
			this.unreadable++;
			return;
		}
		this.renamed.add(this.map.valueCodec(), stored);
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
		catch (RuntimeException ex) {
			// The function that has built the index did not fail for this entry
			return false;
		}
	}

	public Stream<String> changedIndexes() {
		return this.disagreements.entrySet()
			.stream()
			.map((found) -> ("The function of the %s disagrees with the stored index for %s of %s checked entries, so lookups "
					+ "miss them. If the function has changed, give the index a new name, so that it is built again")
				.formatted(found.getKey(), found.getValue(), this.checked));
	}

	public Stream<String> renamedProperties() {
		return this.renamed.warnings(this.map.name());
	}

	/** Return everything that the check has found. */
	public Stream<String> warnings() {
		String failures = ("This release cannot read %s of %s checked entries of '%s'. They are still stored. "
				+ "To see the reasons, check a backup file with VrBackupCheck")
			.formatted(this.unreadable, this.checked, this.map.name());
		return Stream.concat(Stream.ofNullable((this.unreadable > 0) ? failures : null),
				Stream.concat(renamedProperties(), changedIndexes()));
	}

}
