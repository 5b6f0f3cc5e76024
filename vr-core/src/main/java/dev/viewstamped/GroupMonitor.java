package dev.viewstamped;

import java.util.function.Consumer;

/**
 * Provides the status of the replica group and notifies listeners of its changes. A bean
 * of this type is available in replica mode and in client mode. It is thread-safe.
 */
public interface GroupMonitor {

	/**
	 * Return the latest status. This method does not block and sends no message.
	 * @return the status, which is normally at most 50 ms old
	 */
	GroupStatus status();

	/**
	 * Register a listener for all subsequent status changes.
	 * <p>
	 * Each listener receives its events in order on a dedicated thread, so it may block
	 * and may execute commands. Exceptions that it throws are logged. If it falls more
	 * than 256 changes behind, further changes are merged, so it always ends up with the
	 * latest status.
	 * <p>
	 * When the instance stops, the last event reports that it is unavailable. The
	 * shutdown waits up to 5 seconds for listeners to receive their pending events.
	 * @param listener the listener
	 */
	void addListener(Consumer<GroupEvent> listener);

	/**
	 * Unregister a listener. A call that is in progress is not interrupted.
	 * @param listener the instance that was passed to {@link #addListener}
	 */
	void removeListener(Consumer<GroupEvent> listener);

}
