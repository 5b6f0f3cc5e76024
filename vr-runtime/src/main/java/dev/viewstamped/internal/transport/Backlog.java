package dev.viewstamped.internal.transport;

/**
 * The events that an event loop has yet to handle, in the order of their arrival. Used
 * only on the loop.
 */
public interface Backlog {

	/**
	 * Return the position of the newest event, which is the number of events so far.
	 */
	long latestPosition();

	/**
	 * Return whether more than one batch of events is queued before the given position.
	 */
	boolean isFarBehind(long position);

}
