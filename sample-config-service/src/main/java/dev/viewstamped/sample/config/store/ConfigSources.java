package dev.viewstamped.sample.config.store;

import java.util.List;

/**
 * Result of {@link FindSources}: several listings, all read from the same state.
 *
 * @param listings the listings, in the requested order
 */
public record ConfigSources(List<ConfigListing> listings) {

	/**
	 * Return the revision of the latest change to any of the listings.
	 * @return the op-number, or 0 if there has been no change
	 */
	public long latestRevision() {
		return this.listings.stream().mapToLong(ConfigListing::revision).max().orElse(0);
	}

}
