package dev.viewstamped;

import org.jspecify.annotations.Nullable;

/**
 * A committed change to a {@link ReplicatedMap}, delivered to a
 * {@link ReplicatedEventListener}. All listeners share the same instance, including its
 * key and value objects, and must not modify them.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
public interface MapChange<K, V> {

	/**
	 * Return the name of the map that changed.
	 * @return the map name
	 */
	String map();

	/**
	 * Return the log position of the command that made the change. All changes made by
	 * one command have the same op-number and are delivered in no particular order.
	 * @return the op-number
	 */
	long opNumber();

	/**
	 * Return the number of the group that owned the entry when it changed. The
	 * {@linkplain #opNumber() op-number} is a position in that group's log.
	 * @return the number, which is 0 if the application has only one group
	 */
	default int group() {
		return 0;
	}

	/**
	 * Return the key whose value changed.
	 * @return the key
	 */
	K key();

	/**
	 * Return the value before the command.
	 * @return the old value, or {@code null} if there was none
	 * @throws IllegalStateException if a different release wrote the value and it cannot
	 * be deserialized into the value type
	 */
	@Nullable V before();

	/**
	 * Return the value after the command.
	 * @return the new value, or {@code null} if the entry was removed
	 * @throws IllegalStateException if a different release wrote the value and it cannot
	 * be deserialized into the value type
	 */
	@Nullable V after();

}
