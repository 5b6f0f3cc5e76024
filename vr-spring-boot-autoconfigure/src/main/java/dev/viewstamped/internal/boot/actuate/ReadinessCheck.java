package dev.viewstamped.internal.boot.actuate;

/**
 * Tells whether the application's own health indicators allow it to be ready.
 */
@FunctionalInterface
public interface ReadinessCheck {

	/**
	 * Ask the indicators. May block.
	 */
	boolean passes();

}
