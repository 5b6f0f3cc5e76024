package dev.viewstamped.internal.protocol.state;

/**
 * Change notification that a long-polling query subscribes to, so that it runs again when
 * its result may have changed. Belongs to the replica's loop.
 */
public interface ChangeSignal {

	/**
	 * Have a listener called whenever there may be something to tell.
	 * @param listener the listener, which only takes note
	 */
	void listen(Runnable listener);

	/**
	 * Call a listener no more.
	 * @param listener the listener
	 */
	void leave(Runnable listener);

}
