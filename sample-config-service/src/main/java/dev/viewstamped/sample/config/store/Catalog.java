package dev.viewstamped.sample.config.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedQuery;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Queries that browse and search the entries of several applications.
 */
@Component
public class Catalog {

	/** Limits the work of one search query. */
	private static final int MAX_SCANNED_ENTRIES = 20_000;

	/** Limits the size of a page. */
	private static final int MAX_PAGE_CHARACTERS = 1024 * 1024;

	private final ConfigStore store;

	private final History history;

	Catalog(ConfigStore store, History history) {
		this.store = store;
		this.history = history;
	}

	@ReplicatedQuery("catalog.sources")
	List<Source> sources(ListSources query) {
		return this.store.knownSources()
			.filter((source) -> query.scope().includes(source.application()) && hasContent(source))
			.toList();
	}

	private boolean hasContent(Source source) {
		String prefix = EntryId.prefix(source.application(), source.profile());
		return this.store.entries(prefix).keys().findAny().isPresent()
				|| this.history.deletions(prefix).keys().findAny().isPresent();
	}

	@ReplicatedQuery("catalog.search")
	SearchStep search(Search query) {
		String text = query.text().toLowerCase(Locale.ROOT);
		Iterator<ConfigEntry> candidates = this.store.entriesAfter(query.after()).iterator();
		List<ConfigEntry> found = new ArrayList<>();
		String last = null;
		long characters = 0;
		for (int scanned = 0; candidates.hasNext() && scanned < MAX_SCANNED_ENTRIES && found.size() < query.size()
				&& characters < MAX_PAGE_CHARACTERS; scanned++) {
			ConfigEntry entry = candidates.next();
			last = entry.id().path();
			if (query.scope().includes(entry.application())
					&& (contains(last, text) || (!entry.content().secret() && contains(entry.value(), text)))) {
				found.add(entry);
				characters += Version.of(entry).textLength();
			}
		}
		return new SearchStep(found, candidates.hasNext() ? last : null);
	}

	private static boolean contains(String value, String lowerCaseText) {
		return value.toLowerCase(Locale.ROOT).contains(lowerCaseText);
	}

	/**
	 * Query for the sources that have entries, or deleted entries with a history.
	 *
	 * @param scope the applications whose sources are wanted
	 */
	public record ListSources(Scope scope) implements Query<List<Source>> {

	}

	/**
	 * Query that scans a bounded number of entries for a text in their names or plain
	 * values, ignoring case.
	 *
	 * @param scope the applications to search
	 * @param text the text, which matches every entry if it is empty
	 * @param after the path after which to start, or an empty string
	 * @param size the maximum number of results
	 */
	public record Search(Scope scope, String text, String after, int size) implements Query<SearchStep> {

	}

	/**
	 * Result of {@link Search}.
	 *
	 * @param entries the matching entries, ordered by path
	 * @param resumeAfter the last path that was scanned, which may be outside the scope,
	 * or {@code null} if no entries are left
	 */
	public record SearchStep(List<ConfigEntry> entries, @Nullable String resumeAfter) {

	}

}
