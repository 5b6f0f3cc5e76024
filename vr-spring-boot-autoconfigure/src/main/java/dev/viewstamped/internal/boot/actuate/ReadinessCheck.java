package dev.viewstamped.internal.boot.actuate;

/**
 * Tells whether the application's own health indicators allow it to be ready.
 */
@FunctionalInterface
public interface ReadinessCheck {

	/**
	 * Return whether the health indicators allow the application to be ready. May block.
	 */
	boolean passes();

}
