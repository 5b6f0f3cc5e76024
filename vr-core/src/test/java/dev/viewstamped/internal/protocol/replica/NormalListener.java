package dev.viewstamped.internal.protocol.replica;

import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.replica.core.Transitions;

/**
 * A listener for tests that wire only a few sub-protocols. It runs an action when the
 * replica becomes normal, and ignores all other transitions.
 */
record NormalListener(Runnable action) implements Transitions.Listener {

	@Override
	public void onEnterNormal() {
		this.action.run();
	}

	@Override
	public void onLeaveView() {
	}

	@Override
	public void onNewEpoch() {
	}

	@Override
	public void onNewIncarnation(int memberId) {
	}

	@Override
	public void onSuperseded(CrashVector known) {
	}

}
