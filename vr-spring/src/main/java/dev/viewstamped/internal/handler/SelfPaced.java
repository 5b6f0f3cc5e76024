package dev.viewstamped.internal.handler;

/**
 * Marks a library command whose sender already limits its share of the primary's time.
 * Fair queueing gives it a larger share than other commands, so that it can keep up with
 * them.
 */
public interface SelfPaced {

	/** The share of such a command, as a multiple of the usual one. */
	int WEIGHT = 4;

}
