package dev.viewstamped.internal.protocol.state;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * Immutable snapshot of the replicated state: the maps that have entries, and sections of
 * bytes beside them. Immutable, and cheap, since it shares its pages with the maps and
 * with the snapshots of other moments.
 */
public final class Snapshot {

	/**
	 * Of a service that has not executed anything.
	 */
	public static final Snapshot EMPTY = new Snapshot(new TreeMap<>());

	private static final String MAP = "map ";

	private static final String SECTION = "section ";

	private static final int CHUNK_LENGTH = 16 * 1024;

	/** A section is a tree, too: of its chunks by their numbers. */
	private final SortedMap<String, PageTree> trees;

	Snapshot(SortedMap<String, PageTree> trees) {
		this.trees = Collections.unmodifiableSortedMap(trees);
	}

	/**
	 * A snapshot without sections.
	 * @param maps the maps by their names. One without entries makes no difference, so
	 * that it does not matter which replica knows of it already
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
	 * The entries of a map.
	 * @param name the map's name
	 * @return the entries; none if there is no such map
	 */
	public PageTree map(String name) {
		return this.trees.getOrDefault(MAP + name, PageTree.EMPTY);
	}

	/**
	 * Names of the maps that have entries.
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
	 * This snapshot with one more section.
	 * @param name name of the section
	 * @param bytes its bytes
	 * @return the new snapshot
	 * @throws IllegalArgumentException if there is a section of that name
	 */
	public Snapshot with(String name, byte[] bytes) {
		if (this.trees.containsKey(SECTION + name)) {
			throw new IllegalArgumentException("Section '%s' already exists".formatted(name));
		}
		StateMap chunks = new StateMap();
		for (int begin = 0; begin < bytes.length; begin += CHUNK_LENGTH) {
			chunks.put(ByteBuffer.allocate(Integer.BYTES).putInt(begin).array(),
					Arrays.copyOfRange(bytes, begin, Math.min(bytes.length, begin + CHUNK_LENGTH)));
		}
		SortedMap<String, PageTree> more = new TreeMap<>(this.trees);
		more.put(SECTION + name, chunks.share());
		return new Snapshot(more);
	}

	/**
	 * The bytes of a section.
	 * @param name name of the section
	 * @return its bytes; {@code null} if there is no such section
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
	 * Maps and sections as trees, by names that tell one from the other.
	 */
	SortedMap<String, PageTree> trees() {
		return this.trees;
	}

}
