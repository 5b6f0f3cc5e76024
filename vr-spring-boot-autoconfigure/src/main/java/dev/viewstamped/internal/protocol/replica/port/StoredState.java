package dev.viewstamped.internal.protocol.replica.port;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.state.Checkpoint;

import org.jspecify.annotations.Nullable;

/**
 * The state that a durable replica loads from disk when it restarts.
 *
 * @param persistentState the protocol metadata
 * @param checkpoint the latest readable checkpoint, or {@code null} if there is none
 * @param entries the consecutive log entries after the checkpoint
 */
public record StoredState(PersistentState persistentState, @Nullable Checkpoint checkpoint, List<Entry> entries) {

	public StoredState {
		entries = List.copyOf(entries);
	}

}
