package dev.viewstamped;

import org.jspecify.annotations.Nullable;

/**
 * Base class for the exceptions that {@link VrOperations} throws. The subclass indicates
 * whether the command may have taken effect:
 * <ul>
 * <li>{@link CommandRejectedException}, {@link ReplicaUnavailableException}: the command
 * did not take effect.
 * <li>{@link CommandFailedException}: the handler ran and failed, and the replicated
 * state is unchanged.
 * <li>{@link CommandOutcomeUnknownException}: the command may have taken effect, or may
 * still do so.
 * </ul>
 */
@SuppressWarnings("serial")
public abstract class VrException extends RuntimeException {

	/**
	 * Create a new exception.
	 * @param message the detail message
	 * @param cause the cause, or {@code null} if there is none
	 */
	protected VrException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
