package dev.viewstamped.internal.protocol.replica.core;

import dev.viewstamped.internal.protocol.replica.port.ReadableState;
import dev.viewstamped.internal.protocol.replica.port.Readers;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which snapshot of the state the application's threads may currently read
 * without asking the replica, so that their queries bypass the event loop. The replica
 * opens one while that is safe, and closes it when more is committed or the view ends.
 */
public final class PublishedState {

	private final Readers readers;

	private @Nullable ReadableState open;

	PublishedState(Readers readers) {
		this.readers = readers;
	}

	/**
	 * Whether somebody has looked for a state and there is none.
	 */
	public boolean isWanted() {
		return this.open == null && this.readers.areWaiting();
	}

	public @Nullable ReadableState get() {
		return this.open;
	}

	public void open(ReadableState state) {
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
