package dev.viewstamped.internal.transport;

/**
 * The events that an event loop has yet to handle, in the order of their arrival. Used
 * only on the loop.
 */
public interface Backlog {

	/**
	 * Return the position of the newest event in the loop's queue. Positions count all
	 * the events that were ever queued.
	 */
	long latestPosition();

	/**
	 * Return whether the event loop needs more than one round to reach an event.
	 * @param position the event's position, as returned by {@link #latestPosition()}
	 */
	boolean isFarBehind(long position);

}
