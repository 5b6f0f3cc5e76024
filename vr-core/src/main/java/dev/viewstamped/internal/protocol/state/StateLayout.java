package dev.viewstamped.internal.protocol.state;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What the maps of a service mean to the quota and to a restore. The answers depend only
 * on the name of a map, so they are the same at a witness, and at a replica whose release
 * does not declare the map. Implementations are immutable.
 */
public interface StateLayout {

	/** The area of the application's own maps, which may use the whole quota. */
	StateArea APPLICATION = new StateArea(0, "application", 100, StateArea.Reserve.NEVER, false,
			"commands are rejected", "Remove entries");

	/**
	 * The value that holds the op-number at which the latest forced recovery continued
	 * whose log may have been incomplete.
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
	 * Return whether the entries of a map grant access, so that an outdated copy could
	 * undo a logout.
	 */
	default boolean grantsAccess(String map) {
		return false;
	}

	/**
	 * Advance the counters that a new group must not repeat, although it does not know
	 * how far the old group got.
	 * @param maps the maps that the new group takes over
	 * @param timestampNanos the replicated time of those maps
	 * @param skipped how many op-numbers the new group skips. That is more than the
	 * microseconds for which the old group can have continued.
	 * @return the maps of the founding checkpoint
	 */
	default Snapshot afterSkipping(Snapshot maps, long timestampNanos, long skipped) {
		return maps;
	}

	/**
	 * Return for how long the counters of an empty group, which follow the clock, would
	 * be lower than those in the given maps.
	 */
	default long countersAheadNanos(Snapshot maps, long nowNanos) {
		return 0;
	}

	/**
	 * Return whether a state can continue by itself after a forced recovery, because no
	 * other group has to agree with it.
	 */
	default boolean isSelfContained(Snapshot maps) {
		return true;
	}

}
