package dev.viewstamped.internal.spi.platform;

import org.jspecify.annotations.Nullable;

/**
 * Status of a controller that manages the group, such as a Kubernetes reconciler.
 *
 * @param name the name of the controller
 * @param lastAction the controller's most recent action, or {@code null} if there has
 * been none
 * @param blocked the reason why it cannot proceed, or {@code null} if it is not blocked
 * or has nothing to do on this replica
 */
public record ControllerReport(String name, @Nullable String lastAction, @Nullable Blocked blocked) {

	/**
	 * The reason why a controller cannot proceed.
	 *
	 * @param code a short identifier for the reason
	 * @param message a description of the problem and its remedy
	 */
	public record Blocked(String code, String message) {

	}

}
