package dev.viewstamped.internal.service.execution;

/**
 * The client's view of the state machine in its own process: whether the calling thread
 * is inside a handler, and which queries it may run inline.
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

	/**
	 * Whether callers may answer queries themselves where the state is open to them,
	 * since it takes less than to hand them over. May be called on any thread.
	 * @param queryType the class of the query
	 * @return {@code false} if only the replica can answer it, or if it takes long
	 */
	default boolean isLeftToCallers(Class<?> queryType) {
		return false;
	}

}
