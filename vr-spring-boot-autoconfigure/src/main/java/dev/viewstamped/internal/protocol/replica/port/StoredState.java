package dev.viewstamped.internal.protocol.replica.port;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.state.Checkpoint;

import org.jspecify.annotations.Nullable;

/**
 * What a durable replica loads from disk on restart: protocol metadata, the latest
 * checkpoint and the log entries after it.
 *
 * @param promises what it had promised
 * @param checkpoint the latest checkpoint that can be read, {@code null} if there is none
 * @param entries the log after the checkpoint, without a gap
 */
public record StoredState(PersistentState promises, @Nullable Checkpoint checkpoint, List<Entry> entries) {

	public StoredState {
		entries = List.copyOf(entries);
	}

}
