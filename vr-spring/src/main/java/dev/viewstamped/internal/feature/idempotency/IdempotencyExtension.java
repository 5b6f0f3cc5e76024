package dev.viewstamped.internal.feature.idempotency;

import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.spi.GroupExtension;

/**
 * Adds idempotency keys to a group.
 */
public final class IdempotencyExtension implements GroupExtension {

	private final IdempotencyStore store;

	public IdempotencyExtension(ServiceStateMachine service, IdempotencySettings settings) {
		this.store = IdempotencyStore.plugInto(service, settings);
	}

	public IdempotencyStore store() {
		return this.store;
	}

}
