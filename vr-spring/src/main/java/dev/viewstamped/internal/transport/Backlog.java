package dev.viewstamped.internal.transport;

/**
 * The events that an event loop has yet to handle, in the order of their arrival. Used
 * only on the loop.
 */
public interface Backlog {

	/**
	 * Return the position of the latest event, which counts all events so far.
	 */
	long latestPosition();

	/**
	 * Return whether the loop needs more than one round to reach a position.
	 */
	boolean isFarBehind(long position);

}
