package dev.viewstamped.internal.protocol.state;

import org.jspecify.annotations.Nullable;

/**
 * Listener for the keys that are set or removed when a replica applies committed log
 * entries to its state. Called on the replica's loop.
 */
public interface ChangeObserver {

	/**
	 * Whether changes of a map are of interest. What was there before has to be looked up
	 * only then.
	 * @param map the name of the map
	 * @return {@code false} if {@link #changed} need not be called
	 */
	boolean observes(String map);

	/**
	 * A value was set or removed.
	 * @param map the name of the map
	 * @param key the key; not to be changed
	 * @param before the value that was there, {@code null} if there was none; not to be
	 * changed
	 * @param after the new value, {@code null} if it was removed; not to be changed
	 */
	void changed(String map, byte[] key, byte @Nullable [] before, byte @Nullable [] after);

}
