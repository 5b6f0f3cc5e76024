package dev.viewstamped.internal.feature.messaging;

import dev.viewstamped.VrException;

/**
 * Thrown to a listener container to have a message delivered again, because the group
 * cannot serve its listener yet.
 */
@SuppressWarnings("serial")
final class MessageReturnedException extends RuntimeException {

	MessageReturnedException(VrException cause) {
		super("The message will be delivered again, because the group cannot serve its listener yet", cause);
	}

}
