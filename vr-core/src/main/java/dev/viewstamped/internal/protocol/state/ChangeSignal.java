package dev.viewstamped.internal.protocol.state;

/**
 * Change notification that a long-polling query subscribes to, so that it runs again when
 * its result may have changed. Confined to the replica's event loop.
 */
public interface ChangeSignal {

	/**
	 * Register a listener that is called whenever the query's result may have changed.
	 * @param listener the listener, which should do no more than record the notification
	 */
	void subscribe(Runnable listener);

	void unsubscribe(Runnable listener);

}
