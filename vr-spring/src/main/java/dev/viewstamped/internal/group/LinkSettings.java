package dev.viewstamped.internal.group;

import dev.viewstamped.internal.transport.MemberAddresses;
import org.jspecify.annotations.Nullable;

/**
 * Settings that identify this process's group among several, and locate group 0.
 *
 * @param name the name of group 0, from which the names of the others are derived
 * @param number the number of this process's group, which is 0 for a client
 * @param first the addresses of some members of group 0, or {@code null} if this process
 * needs none
 */
public record LinkSettings(String name, int number, @Nullable MemberAddresses first) {

	/** The maximum number of groups, because each process has a link to each of them. */
	public static final int MAX_GROUPS = 16;

	/**
	 * Return the name that a group uses on its connections, on disk and in its backups.
	 * @param name the name of group 0
	 * @param number the number of the group
	 */
	public static String nameOf(String name, int number) {
		return (number == 0) ? name : name + "-" + number;
	}

}
