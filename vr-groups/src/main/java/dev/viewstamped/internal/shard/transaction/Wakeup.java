package dev.viewstamped.internal.shard.transaction;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.state.ChangeSignal;

/**
 * A signal that fires once. Confined to the replica's loop.
 */
final class Wakeup implements ChangeSignal {

	private final List<Runnable> listeners = new ArrayList<>(1);

	private boolean fired;

	@Override
	public void subscribe(Runnable listener) {
		if (this.fired) {
			listener.run();
		}
		else {
			this.listeners.add(listener);
		}
	}

	@Override
	public void unsubscribe(Runnable listener) {
		this.listeners.remove(listener);
	}

	void fire() {
		this.fired = true;
		List<Runnable> waiting = List.copyOf(this.listeners);
		this.listeners.clear();
		waiting.forEach(Runnable::run);
	}

}
