package dev.viewstamped.internal.service.execution;

/**
 * The client's view of the state machine in its own process.
 */
public interface LocalService {

	/**
	 * No replica in this process.
	 */
	LocalService NONE = new LocalService() {

	};

	/**
	 * Whether the calling thread is inside a handler. May be called on any thread.
	 * @return {@code true} inside a handler
	 */
	default boolean isHandling() {
		return false;
	}

}
