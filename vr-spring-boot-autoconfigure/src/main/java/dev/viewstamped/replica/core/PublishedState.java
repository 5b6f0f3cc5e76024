package dev.viewstamped.replica.core;

import dev.viewstamped.replica.port.OpenState;
import dev.viewstamped.replica.port.Readers;
import org.jspecify.annotations.Nullable;

/**
 * Holder that publishes a read-only snapshot of the replica's state to threads outside
 * the event loop, and withdraws it when it is outdated. They are told when it is
 * withdrawn, because more is committed or the view ends.
 */
public final class PublishedState {

	private final Readers readers;

	private @Nullable OpenState open;

	PublishedState(Readers readers) {
		this.readers = readers;
	}

	/**
	 * Whether somebody has looked for a state and there is none.
	 */
	public boolean isWanted() {
		return this.open == null && this.readers.areWaiting();
	}

	public @Nullable OpenState get() {
		return this.open;
	}

	public void open(OpenState state) {
		this.open = state;
		this.readers.open(state);
	}

	public void close() {
		if (this.open != null) {
			this.open = null;
			this.readers.close();
		}
	}

}
