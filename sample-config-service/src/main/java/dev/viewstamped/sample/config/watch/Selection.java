package dev.viewstamped.sample.config.watch;

import java.util.List;
import java.util.Set;

import dev.viewstamped.sample.config.store.AuditRecord;
import dev.viewstamped.sample.config.store.KeyChange;
import dev.viewstamped.sample.config.store.Scope;

/**
 * The changes that a watcher has asked for and may see.
 *
 * @param applications the applications
 * @param profiles the profiles, or an empty set for all
 * @param readable the applications for which the user has the role of a reader
 */
record Selection(Scope applications, Set<String> profiles, Scope readable) {

	List<KeyChange> changesOf(AuditRecord record) {
		return record.changes()
			.stream()
			.filter((change) -> this.applications.includes(change.application())
					&& (this.profiles.isEmpty() || this.profiles.contains(change.profile())))
			.toList();
	}

	/**
	 * Return whether the user may know who made the changes, and why. Every reader may
	 * watch the shared entries, but not read their history.
	 */
	boolean showsAuthorOf(List<KeyChange> changes) {
		return changes.stream().anyMatch((change) -> this.readable.includes(change.application()));
	}

}
