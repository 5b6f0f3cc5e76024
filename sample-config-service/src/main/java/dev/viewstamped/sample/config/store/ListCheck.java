package dev.viewstamped.sample.config.store;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import dev.viewstamped.ReplicatedMap;

/**
 * Keeps a change from leaving a gap in a list, which a client could no longer bind.
 */
final class ListCheck {

	private final ReplicatedMap<String, ConfigEntry> entries;

	private final List<EntryId> lists;

	/**
	 * Find the lists that are about to be changed. Numbers that already have a gap are
	 * taken for the keys of a map.
	 */
	ListCheck(ReplicatedMap<String, ConfigEntry> entries, List<Change> changes) {
		this.entries = entries;
		this.lists = changes.stream()
			.map(Change::id)
			.flatMap((id) -> Names.beforeEachIndex(id.key())
				.map((list) -> new EntryId(id.application(), id.profile(), list)))
			.distinct()
			.filter(this::namesList)
			.toList();
	}

	/**
	 * Return whether the name is a list in its source. A source without elements is
	 * judged by what it inherits, because its first one overrides that whole list.
	 */
	private boolean namesList(EntryId list) {
		return FindSources.of(List.of(list.application()), List.of(list.profile()))
			.sources()
			.stream()
			.map((source) -> indexesOf(new EntryId(source.application(), source.profile(), list.key())))
			.filter((indexes) -> !indexes.isEmpty())
			.findFirst()
			.filter(ListCheck::isList)
			.isPresent();
	}

	/**
	 * Check the lists after the changes.
	 * @throws RefusedChangeException if one has a gap
	 */
	void requireNoGaps() {
		for (EntryId list : this.lists) {
			Set<String> indexes = indexesOf(list);
			if (!indexes.isEmpty() && !isList(indexes)) {
				throw new RefusedChangeException(
						("The list '%s' would lack the element [%s], so no application could bind it. "
								+ "Each profile needs the whole list. Move the later elements up in the same change, or import the list")
							.formatted(list.path(), firstMissing(indexes)));
			}
		}
	}

	private Set<String> indexesOf(EntryId list) {
		return this.entries.startingWith(list.path() + "[")
			.keys()
			.map((path) -> indexAfter(list.path(), path))
			.collect(Collectors.toSet());
	}

	/**
	 * Return what a key has in the brackets that follow the name of its list.
	 */
	static String indexAfter(String list, String key) {
		return key.substring(list.length() + 1).split("]", 2)[0];
	}

	static boolean isList(Set<String> indexes) {
		return !indexes.isEmpty() && firstMissing(indexes) == indexes.size();
	}

	private static int firstMissing(Set<String> indexes) {
		int index = 0;
		while (indexes.contains(String.valueOf(index))) {
			index++;
		}
		return index;
	}

}
