package dev.viewstamped.internal.support;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Thrown by the library inside a handler when the call cannot be served yet. Unlike the
 * handler's own exceptions, it reaches the caller as a {@link CommandRejectedException}.
 */
@SuppressWarnings("serial")
public final class HandlerRefusal extends CommandRejectedException {

	public HandlerRefusal(String message, Reason reason) {
		super(message, reason);
	}

	/**
	 * Create the refusal for a feature that needs a protocol version on which the group
	 * has not agreed yet.
	 * @param feature the subject of the message, such as "An idempotency key"
	 * @return the refusal
	 */
	public static HandlerRefusal upgradePending(String feature) {
		return upgradePending(feature, Versions.PROGRAMMING_MODEL_PROTOCOL);
	}

	/**
	 * Variant of {@link #upgradePending(String)} for another protocol version.
	 * @param feature the subject of the message
	 * @param protocol the version that the feature needs
	 * @return the refusal
	 */
	public static HandlerRefusal upgradePending(String feature, int protocol) {
		return new HandlerRefusal(("%s needs protocol version %s, on which the group has not agreed yet. "
				+ "Finish upgrading all replicas, and wait for vr.upgrade.soak or send POST /actuator/vr/upgrade")
			.formatted(feature, protocol), Reason.UPGRADE_PENDING);
	}

}
