package dev.viewstamped.internal.protocol.state;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Classifies the maps of a service: which quota area each map is charged to, and whether
 * it survives a restore. The answers depend only on the name of a map, so they are the
 * same at a witness, and at a replica whose release does not declare the map.
 * Implementations are immutable.
 */
public interface StateLayout {

	/** The area of the application's own maps, which may use the whole quota. */
	StateArea APPLICATION = new StateArea(0, "application", 100, StateArea.Reserve.NEVER, false,
			"commands are rejected", "Remove entries");

	/**
	 * The name of the replicated value that records the latest forced recovery that may
	 * have lost commands. It holds the op-number at which the recovered group started.
	 */
	String RECOVERY = "vr.recovery";

	/** The layout in which all maps belong to the application. */
	StateLayout UNDIVIDED = () -> List.of(APPLICATION);

	/**
	 * Return all areas, in the order of their indexes.
	 */
	List<StateArea> areas();

	/**
	 * Return the area of a map, or {@code null} if the map does not count towards the
	 * quota.
	 */
	default @Nullable StateArea areaOf(String map) {
		return APPLICATION;
	}

	/**
	 * Return whether a group that is restored from a backup takes over a map.
	 */
	default boolean survivesRestore(String map) {
		return true;
	}

	/**
	 * Return whether a map holds login state, such as HTTP sessions. Continuing from an
	 * outdated copy of such a map could undo a logout, so no backup has it and no restore
	 * keeps it.
	 */
	default boolean grantsAccess(String map) {
		return false;
	}

	/**
	 * Advance counters such as the fencing token beyond any value that the old group may
	 * have issued, so that a new group that continues from its state repeats none.
	 * @param maps the maps that the new group takes over
	 * @param timestampNanos the replicated time of those maps
	 * @param skipped the amount to add to each counter. Counters follow the clock in
	 * microseconds, and this exceeds the time that the old group can have run since
	 * @return the maps of the new group's first checkpoint
	 */
	default Snapshot advanceCounters(Snapshot maps, long timestampNanos, long skipped) {
		return maps;
	}

	/**
	 * Return how far clock-based counters, such as the fencing token, are ahead of the
	 * clock. A new empty group starts its counters from the clock, so until that time has
	 * passed, it would issue lower values than those in the given maps.
	 */
	default long countersAheadNanos(Snapshot maps, long nowNanos) {
		return 0;
	}

	/**
	 * Return whether the state is independent of other groups, so that a forced recovery
	 * can continue from it without their agreement.
	 */
	default boolean isSelfContained(Snapshot maps) {
		return true;
	}

}
