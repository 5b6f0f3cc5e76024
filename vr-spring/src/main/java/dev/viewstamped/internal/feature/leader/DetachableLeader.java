package dev.viewstamped.internal.feature.leader;

import java.util.function.BooleanSupplier;

import dev.viewstamped.LeaderLifecycle;

/**
 * Delegates to a leader bean, but skips its start and stop once the group is killed.
 */
record DetachableLeader(LeaderLifecycle bean, BooleanSupplier detached) implements LeaderLifecycle {

	@Override
	public String role() {
		return this.bean.role();
	}

	@Override
	public void start(long fencingToken) throws Exception {
		if (!this.detached.getAsBoolean()) {
			this.bean.start(fencingToken);
		}
	}

	@Override
	public void stop() throws Exception {
		if (!this.detached.getAsBoolean()) {
			this.bean.stop();
		}
	}

	@Override
	public String toString() {
		return this.bean.toString();
	}

}
