package dev.viewstamped;

/**
 * A single value in the replicated state, such as a counter or a set of settings. It can
 * be changed only in a {@link ReplicatedCommand command} handler, and read only in a
 * command or {@link ReplicatedQuery query} handler, on the thread that runs the handler.
 * Any other access throws an {@link IllegalStateException} that explains the problem.
 * <p>
 * As with a {@link ReplicatedMap}, if a command modifies the object that it read, the
 * modification is saved without a call to {@link #set}.
 *
 * @param <V> the value type
 */
public interface ReplicatedValue<V> {

	/**
	 * Return the name of the value.
	 * @return the name with which the value was created
	 */
	String name();

	/**
	 * Return the current value.
	 * @return the most recently set value, or the initial value if none has been set
	 */
	V get();

	/**
	 * Set the value.
	 * @param value the new value
	 */
	void set(V value);

}
