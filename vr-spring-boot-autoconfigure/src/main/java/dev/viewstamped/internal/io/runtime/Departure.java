package dev.viewstamped.internal.io.runtime;

/**
 * Tells whether a member that stops leaves the group for good, or is restarted.
 */
@FunctionalInterface
public interface Departure {

	/**
	 * Whether the member is to be replaced, as far as is known now. Never blocks for
	 * long.
	 * @return {@code true} if it should stay until the group has gone on without it
	 */
	boolean isExpected();

}
