package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Header of all messages between replicas, which identifies the sender, its epoch and its
 * view.
 *
 * @param groupId the ID that the group was given at bootstrap, or {@link #NO_GROUP} while
 * the sender belongs to no group
 * @param epoch the number of the sender's configuration
 * @param view the sender's view
 * @param from the sender's member ID
 * @param incarnation the sender's incarnation number, which increases with each restart
 * in memory mode
 */
public record Header(UUID groupId, long epoch, long view, int from, long incarnation) {

	/**
	 * The group ID that represents no group.
	 */
	public static final UUID NO_GROUP = new UUID(0, 0);

	/**
	 * Format a group ID as logs, messages and the Actuator endpoint show it.
	 * @return 32 hexadecimal digits
	 */
	public static String format(UUID groupId) {
		return groupId.toString().replace("-", "");
	}

	/** Return whether two replicas have groups, and those differ. */
	public static boolean differ(UUID groupId, UUID other) {
		return !groupId.equals(NO_GROUP) && !other.equals(NO_GROUP) && !groupId.equals(other);
	}

}
