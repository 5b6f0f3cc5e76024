package dev.viewstamped.internal.feature.messaging;

import org.jspecify.annotations.Nullable;

/**
 * What a {@link WaitingListener} needs from the listener container of a broker.
 */
public interface ListenerContainer {

	/**
	 * Return a description for the log, which names the source of the messages.
	 */
	String describe();

	@Nullable Object listener();

	/**
	 * Replace the container's listener with a proxy that the given advice intercepts.
	 */
	void install(Object listener, WaitingListener advice);

	/**
	 * Return a value that stays the same when a message is delivered again.
	 * @param message the first argument of the listener, which may be a batch
	 */
	Object keyOf(Object message);

	/**
	 * Return whether the calling listener thread may go on waiting.
	 * @param waitedNanos how long it has waited since it last asked
	 */
	boolean allowsWaiting(long waitedNanos);

	/**
	 * Return how many of the thread's transactional resources belong to the container,
	 * and can stay open while the listener waits.
	 * @param bound the number of resources when the listener is invoked
	 */
	default int lastingResources(int bound) {
		return bound;
	}

	/**
	 * Prepare to invoke the listener again with the same message.
	 * @return {@code false} if the container should deliver the message again instead
	 */
	default boolean rewind(Object message) throws Exception {
		return true;
	}

	/**
	 * Prepare for a {@link MessageReturnedException}, so that the message stays with the
	 * broker whatever the application's error handling does.
	 * @param arguments the arguments of the listener
	 */
	default void beforeReturn(@Nullable Object[] arguments) throws Exception {
	}

}
