package dev.viewstamped.internal.protocol.model;

import java.util.Comparator;
import java.util.UUID;

/**
 * Stores the time at which a group was formed in the last 44 bits of its ID, so that all
 * replicas agree on which of two groups is older. The next higher bit marks a provisional
 * group, and the one above it a restored group.
 */
public final class GroupAge {

	/**
	 * Orders group IDs by age, and those of the same millisecond by their random part.
	 */
	public static final Comparator<UUID> OLDEST_FIRST = Comparator.comparingLong(GroupAge::formedMillis)
		.thenComparing(Comparator.naturalOrder());

	private static final long PROVISIONAL = 1L << 44;

	private static final long RESTORED = 1L << 45;

	private static final long MASK = PROVISIONAL - 1;

	private GroupAge() {
	}

	/**
	 * Return a group ID that combines random bits with the time of the group's formation.
	 */
	public static UUID stamp(UUID random, long formedMillis) {
		return new UUID(random.getMostSignificantBits(),
				(random.getLeastSignificantBits() & ~(MASK | PROVISIONAL | RESTORED)) | (formedMillis & MASK));
	}

	public static long formedMillis(UUID groupId) {
		return groupId.getLeastSignificantBits() & MASK;
	}

	/**
	 * Mark a group as provisional, which means that discovery formed it with instances
	 * missing. Only stored IDs and those of their successors have this mark.
	 */
	public static UUID markProvisional(UUID groupId) {
		return new UUID(groupId.getMostSignificantBits(), groupId.getLeastSignificantBits() | PROVISIONAL);
	}

	public static boolean isProvisional(UUID groupId) {
		return (groupId.getLeastSignificantBits() & PROVISIONAL) != 0;
	}

	public static UUID markRestored(UUID groupId) {
		return new UUID(groupId.getMostSignificantBits(), groupId.getLeastSignificantBits() | RESTORED);
	}

	public static boolean isRestored(UUID groupId) {
		return (groupId.getLeastSignificantBits() & RESTORED) != 0;
	}

}
