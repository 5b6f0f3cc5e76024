package dev.viewstamped.internal.embedded;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives each member of an {@link EmbeddedGroup} directories of its own.
 */
final class MemberDirectories {

	private final String prefix;

	private final Map<Integer, String> storage = new ConcurrentHashMap<>();

	MemberDirectories(int groupNumber) {
		this.prefix = (groupNumber > 0) ? "group-" + groupNumber + "-member-" : "member-";
	}

	/**
	 * Return a member's storage directory. The first result is remembered, so that a
	 * restarted member finds its data even if the configured path resolves differently.
	 */
	String storage(int memberId, String configured) {
		return this.storage.computeIfAbsent(memberId, (id) -> subdirectory(id, configured));
	}

	String subdirectory(int memberId, String parent) {
		return Path.of(parent, this.prefix + memberId).toString();
	}

}
