package dev.viewstamped.internal.protocol.state;

import org.jspecify.annotations.Nullable;

/**
 * Listener for the keys that are set or removed when a replica applies committed log
 * entries to its state. Called on the replica's event loop.
 */
public interface ChangeObserver {

	/**
	 * Return whether this observer is interested in changes to a map. Previous values are
	 * looked up only for such maps.
	 * @param map the name of the map
	 * @return {@code false} if {@link #onChange} need not be called
	 */
	default boolean observes(String map) {
		return true;
	}

	/**
	 * Called when a value is set or removed. The arrays must not be modified.
	 * @param map the name of the map
	 * @param key the key
	 * @param before the previous value, or {@code null} if there was none
	 * @param after the new value, or {@code null} if the value was removed
	 */
	void onChange(String map, byte[] key, byte @Nullable [] before, byte @Nullable [] after);

	/**
	 * Return whether the changes of an observed map need their values. If not, both are
	 * {@code null}, which saves a lookup.
	 */
	default boolean needsValues(String map) {
		return true;
	}

}
