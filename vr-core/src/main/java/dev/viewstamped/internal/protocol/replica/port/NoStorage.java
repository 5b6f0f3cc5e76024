package dev.viewstamped.internal.protocol.replica.port;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * The storage for memory mode, which writes nothing. As in the paper, the state survives
 * only in the memory of the other members.
 */
final class NoStorage implements Storage {

	@Override
	public boolean isDurable() {
		return false;
	}

	@Override
	public @Nullable StoredState load() {
		return null;
	}

	@Override
	public void append(Entry entry) {
	}

	@Override
	public void persist(PersistentState persistentState) {
	}

	@Override
	public void replace(long keep, List<Entry> suffix, PersistentState persistentState) {
	}

	@Override
	public void install(Checkpoint checkpoint, List<Entry> suffix, PersistentState persistentState) {
	}

	@Override
	public void checkpoint(Checkpoint checkpoint) {
	}

	@Override
	public void commit(long commitNumber) {
	}

	@Override
	public long flush() {
		return 0;
	}

}
