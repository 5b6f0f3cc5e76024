package dev.viewstamped.internal.protocol.state;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Immutable snapshot of the replicated state, consisting of the non-empty maps and
 * additional sections of bytes. A snapshot is cheap because it shares its pages with the
 * maps and with other snapshots.
 */
public final class Snapshot {

	/**
	 * The snapshot of a service that has applied no entries.
	 */
	public static final Snapshot EMPTY = new Snapshot(new TreeMap<>());

	static final String MAP = "map ";

	private static final String SECTION = "section ";

	private static final int CHUNK_LENGTH = 16 * 1024;

	/**
	 * The trees of maps and sections. A section is stored as a tree of its chunks, keyed
	 * by offset.
	 */
	private final SortedMap<String, PageTree> trees;

	Snapshot(SortedMap<String, PageTree> trees) {
		this.trees = Collections.unmodifiableSortedMap(trees);
	}

	/**
	 * Create a snapshot without sections.
	 * @param maps the maps by name. Empty maps are omitted, so it does not matter which
	 * replicas already know of them.
	 */
	static Snapshot of(SortedMap<String, PageTree> maps) {
		SortedMap<String, PageTree> trees = new TreeMap<>();
		maps.forEach((name, tree) -> {
			if (tree.size() > 0) {
				trees.put(MAP + name, tree);
			}
		});
		return new Snapshot(trees);
	}

	/**
	 * Return the entries of a map.
	 * @return the entries, or an empty tree if there is no such map
	 */
	public PageTree map(String name) {
		return this.trees.getOrDefault(MAP + name, PageTree.EMPTY);
	}

	/**
	 * Return the names of the non-empty maps.
	 * @return the names in alphabetical order
	 */
	public List<String> mapNames() {
		return this.trees.keySet()
			.stream()
			.filter((name) -> name.startsWith(MAP))
			.map((name) -> name.substring(MAP.length()))
			.toList();
	}

	/**
	 * Return a copy of this snapshot with only the maps that survive a restore from a
	 * backup. The copy has no sections, which hold data outside the maps.
	 * @return the state that a restored group starts with
	 */
	public Snapshot forRestore(StateLayout layout) {
		return without((name) -> !layout.survivesRestore(name) || layout.grantsAccess(name));
	}

	/**
	 * Return a copy of this snapshot with only the maps whose names do not match the
	 * predicate. The copy has no sections, which hold data outside the maps.
	 */
	public Snapshot without(Predicate<String> maps) {
		SortedMap<String, PageTree> kept = new TreeMap<>();
		mapNames().stream().filter(maps.negate()).forEach((name) -> kept.put(name, map(name)));
		return of(kept);
	}

	/** Variant of {@link #without} that keeps the sections. */
	public Snapshot withoutMaps(Predicate<String> maps) {
		SortedMap<String, PageTree> kept = new TreeMap<>(this.trees);
		mapNames().stream().filter(maps).forEach((name) -> kept.remove(MAP + name));
		return new Snapshot(kept);
	}

	/**
	 * Return a copy of this snapshot in which a map has only the given entry.
	 */
	public Snapshot withOnlyEntry(String map, byte[] key, byte[] value) {
		StateMap entries = new StateMap();
		entries.put(key, value);
		SortedMap<String, PageTree> changed = new TreeMap<>(this.trees);
		changed.put(MAP + map, entries.share());
		return new Snapshot(changed);
	}

	/**
	 * Return a copy of this snapshot with an additional section, which is a named byte
	 * array that is stored beside the maps.
	 * @param name the name of the section
	 * @param bytes the contents of the section
	 * @throws IllegalArgumentException if a section with that name already exists
	 */
	public Snapshot with(String name, byte[] bytes) {
		if (this.trees.containsKey(SECTION + name)) {
			throw new IllegalArgumentException("Section '%s' already exists".formatted(name));
		}
		StateMap chunks = new StateMap();
		for (int offset = 0; offset < bytes.length; offset += CHUNK_LENGTH) {
			chunks.put(ByteBuffer.allocate(Integer.BYTES).putInt(offset).array(),
					Arrays.copyOfRange(bytes, offset, Math.min(bytes.length, offset + CHUNK_LENGTH)));
		}
		SortedMap<String, PageTree> extended = new TreeMap<>(this.trees);
		extended.put(SECTION + name, chunks.share());
		return new Snapshot(extended);
	}

	/**
	 * Return the contents of a section, which is a named byte array beside the maps.
	 * @return the contents, or {@code null} if there is no such section
	 */
	public byte @Nullable [] section(String name) {
		PageTree chunks = this.trees.get(SECTION + name);
		if (chunks == null) {
			return null;
		}
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		Cursor cursor = chunks.cursor(null, null);
		while (cursor.next()) {
			bytes.writeBytes(cursor.value());
		}
		return bytes.toByteArray();
	}

	/**
	 * Return the encoded size of all entries and sections.
	 */
	public long encodedBytes() {
		return this.trees.values().stream().mapToLong(PageTree::entryBytes).sum();
	}

	/**
	 * Return all trees, keyed by names whose prefix distinguishes maps from sections.
	 */
	SortedMap<String, PageTree> trees() {
		return this.trees;
	}

}
