package dev.viewstamped.internal.spi.platform;

/**
 * Determines whether a stopping member is leaving the group permanently or is only
 * restarting.
 */
@FunctionalInterface
public interface Departure {

	/**
	 * Return whether the member is currently expected to be replaced. Never blocks for
	 * long.
	 * @return {@code true} if the member should keep running until the group has removed
	 * it
	 */
	boolean isExpected();

}
