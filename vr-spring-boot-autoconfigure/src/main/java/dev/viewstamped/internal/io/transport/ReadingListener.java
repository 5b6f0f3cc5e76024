package dev.viewstamped.internal.io.transport;

/**
 * Callback invoked when a connection's reader thread has delivered all received messages
 * and is about to block, so that they can be processed as a batch.
 */
@FunctionalInterface
public interface ReadingListener {

	/**
	 * Called when a thread of the transport that may have called the other methods waits
	 * for more to arrive. Nothing that it has handed over needs to be looked at before,
	 * and it may do that itself: nobody interrupts it, or waits for it.
	 */
	void onRead();

}
