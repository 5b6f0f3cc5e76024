package dev.viewstamped.internal.protocol.replica.port;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

import dev.viewstamped.Viewstamp;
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
		entries = new ArrayList<>(entries);
	}

	/**
	 * Return how recent the log is, for comparison with other logs.
	 */
	public Viewstamp logPosition() {
		long base = (this.checkpoint != null) ? this.checkpoint.opNumber() : 0;
		return new Viewstamp(this.persistentState.configuration().epoch(), this.persistentState.lastNormalView(),
				base + this.entries.size());
	}

	/**
	 * Return the viewstamp of the last entry that is known to be committed.
	 */
	public Viewstamp lastCommitted() {
		Viewstamp base = (this.checkpoint != null) ? this.checkpoint.viewstamp() : Viewstamp.ZERO;
		int count = (int) (this.persistentState.commitNumber() - base.opNumber());
		return (count > 0) ? this.entries.get(count - 1).viewstamp() : base;
	}

	/**
	 * Hand over the entries in order and forget them. The log keeps a serialized form of
	 * the entries, so holding on to the objects would double the memory use.
	 */
	public void drainEntriesTo(Consumer<Entry> log) {
		Deque<Entry> remaining = new ArrayDeque<>(this.entries);
		this.entries.clear();
		while (!remaining.isEmpty()) {
			log.accept(remaining.remove());
		}
	}

}
