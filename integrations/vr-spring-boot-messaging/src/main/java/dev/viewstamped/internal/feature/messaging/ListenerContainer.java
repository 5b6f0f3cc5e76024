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
	 * Arrange for the advice to intercept the listener that the container will be given,
	 * unless that has been done.
	 */
	default void installLater(WaitingListener advice) {
		throw new IllegalArgumentException(
				"The container for %s has no listener. Set the listener first".formatted(describe()));
	}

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
	 * Return whether the container delivers a message again without using up an attempt.
	 * It then calls {@link WaitingListener#delays} for a failure, once its own
	 * transaction has ended.
	 */
	default boolean redelivers() {
		return false;
	}

	/**
	 * Called after {@link WaitingListener#delays}, when the thread is about to poll.
	 */
	default void onRedelivery() {
	}

	/**
	 * Prepare a message for another invocation of the listener.
	 */
	default void rewind(Object message) throws Exception {
	}

	/**
	 * Ensure that the broker keeps a message, whatever the application's error handling
	 * does.
	 * @param arguments the arguments of the listener
	 * @return the exception to throw to the container
	 */
	default RuntimeException giveBack(MessageReturnedException reason, @Nullable Object[] arguments) throws Exception {
		return reason;
	}

	/**
	 * Return whether the listener returns before its work is done.
	 */
	default boolean isAsynchronous() {
		return false;
	}

}
