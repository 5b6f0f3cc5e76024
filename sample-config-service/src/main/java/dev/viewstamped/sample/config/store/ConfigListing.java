package dev.viewstamped.sample.config.store;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * All entries of one profile of an application.
 *
 * @param application the name of the application
 * @param profile the profile
 * @param revision the op-number of the latest change, including deletes, or 0 if there
 * has been none
 * @param entries the entries, in key order
 */
public record ConfigListing(String application, String profile, long revision, Map<String, ConfigEntry> entries) {

	/**
	 * Return the entries in the order in which clients receive them.
	 */
	public List<ConfigEntry> inOrder() {
		return this.entries.values().stream().sorted(Comparator.comparingLong(ConfigEntry::position)).toList();
	}

}
