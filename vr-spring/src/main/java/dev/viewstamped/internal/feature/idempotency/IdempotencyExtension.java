package dev.viewstamped.internal.feature.idempotency;

import dev.viewstamped.internal.group.GroupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;

/**
 * Adds idempotency keys to a group.
 */
public final class IdempotencyExtension implements GroupExtension {

	private final IdempotencyStore store;

	public IdempotencyExtension(ReplicaGroup group, IdempotencySettings settings) {
		this.store = IdempotencyStore.plugInto(group.service(), settings);
	}

	public IdempotencyStore store() {
		return this.store;
	}

}
