package dev.viewstamped.sample.config.store;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * Gives the keys of a source the order of an imported file. The order matters to a client
 * that binds a map, such as one of rules of which the first match applies. Positions have
 * gaps, so that inserting or moving a key rarely changes another entry.
 */
final class Positions {

	/** The distance between the last entry and a new one. */
	static final long GAP = 1 << 20;

	private Positions() {
	}

	/**
	 * Return the position of each imported key, and of each stored key that remains.
	 * @param imported the imported keys, in the order of their file
	 * @param remaining the stored entries that are not deleted, in their order
	 */
	static Map<String, Long> of(Set<String> imported, List<ConfigEntry> remaining) {
		Map<String, Long> stored = new LinkedHashMap<>();
		remaining.forEach((entry) -> stored.put(entry.key(), entry.position()));
		List<String> keys = merge(imported, stored.keySet());
		Map<String, Long> unmoved = longestIncreasingSubsequence(keys, stored);
		Map<String, Long> positions = new HashMap<>();
		List<String> unplaced = new ArrayList<>();
		long last = 0;
		for (String key : keys) {
			unplaced.add(key);
			Long position = unmoved.get(key);
			if (position != null && position - last >= unplaced.size()) {
				spread(unplaced, position, (position - last) / unplaced.size(), positions);
				unplaced.clear();
				last = position;
			}
		}
		spread(unplaced, last + GAP * unplaced.size(), GAP, positions);
		return positions;
	}

	/**
	 * The stored keys that the file has exchange their places, and the others keep
	 * theirs. A new key comes directly before the next stored key of the file, or else
	 * last.
	 */
	private static List<String> merge(Set<String> imported, Set<String> stored) {
		List<String> merged = new ArrayList<>();
		Iterator<String> file = imported.iterator();
		for (String key : stored) {
			String next;
			do {
				next = imported.contains(key) ? file.next() : key;
				merged.add(next);
			}
			while (!stored.contains(next));
		}
		file.forEachRemaining(merged::add);
		return merged;
	}

	private static Map<String, Long> longestIncreasingSubsequence(List<String> keys, Map<String, Long> stored) {
		// For each length, the subsequence that ends with the lowest position
		NavigableMap<Long, Subsequence> ends = new TreeMap<>();
		for (String key : keys) {
			Long position = stored.get(key);
			if (position != null) {
				Long replaced = ends.ceilingKey(position);
				if (replaced != null) {
					ends.remove(replaced);
				}
				ends.put(position, new Subsequence(last(ends.headMap(position, false)), key, position));
			}
		}
		Map<String, Long> longest = new HashMap<>();
		for (Subsequence rest = last(ends); rest != null; rest = rest.before()) {
			longest.put(rest.key(), rest.position());
		}
		return longest;
	}

	private static @Nullable Subsequence last(NavigableMap<Long, Subsequence> ends) {
		return ends.isEmpty() ? null : ends.lastEntry().getValue();
	}

	private static void spread(List<String> keys, long lastPosition, long distance, Map<String, Long> positions) {
		for (int i = 0; i < keys.size(); i++) {
			positions.put(keys.get(i), lastPosition - distance * (keys.size() - 1 - i));
		}
	}

	private record Subsequence(@Nullable Subsequence before, String key, long position) {
	}

}
