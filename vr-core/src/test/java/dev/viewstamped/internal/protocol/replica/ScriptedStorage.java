package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Storage} that records its calls, makes writes durable on demand, and can
 * simulate a crash.
 */
public final class ScriptedStorage implements Storage {

	private record Write(String description, Runnable effect) {

	}

	public final List<String> calls = new ArrayList<>();

	private final List<Write> unflushed = new ArrayList<>();

	private final List<List<Write>> flushes = new ArrayList<>();

	private final List<Entry> entries = new ArrayList<>();

	private final @Nullable StoredState found;

	private final @Nullable String lost;

	private @Nullable PersistentState persistentState;

	private long commitNumber;

	private int completed;

	long volumeQuotaBytes = Long.MAX_VALUE;

	/** Create an empty disk. */
	public ScriptedStorage() {
		this.found = null;
		this.lost = null;
	}

	private ScriptedStorage(String lost) {
		this.found = null;
		this.lost = lost;
	}

	/** Create a disk whose contents cannot be trusted. */
	static ScriptedStorage lost(String reason) {
		return new ScriptedStorage(reason);
	}

	/** Create a disk with the state left by an earlier process. */
	public ScriptedStorage(StoredState found) {
		this.found = found;
		this.lost = null;
		this.persistentState = found.persistentState();
		this.commitNumber = found.persistentState().commitNumber();
		this.entries.addAll(found.entries());
	}

	/**
	 * Complete the oldest pending flush, making its writes durable.
	 * @return the sequence number of the flush
	 */
	public long complete() {
		this.flushes.get(this.completed).forEach((write) -> write.effect().run());
		return ++this.completed;
	}

	/**
	 * Make all submitted writes durable, including those that no flush covers yet.
	 * @return the sequence number that the next flush will have
	 */
	long completeAhead() {
		this.flushes.add(List.copyOf(this.unflushed));
		this.unflushed.clear();
		while (!isComplete()) {
			complete();
		}
		return this.completed;
	}

	public boolean isComplete() {
		return this.completed == this.flushes.size();
	}

	/**
	 * Simulate a crash that some of the pending writes survive, and return the disk that
	 * the next process finds.
	 * @param survivingWrites the maximum number of pending writes that survive
	 */
	ScriptedStorage crash(int survivingWrites) {
		List<Write> rest = new ArrayList<>();
		this.flushes.subList(this.completed, this.flushes.size()).forEach(rest::addAll);
		rest.addAll(this.unflushed);
		rest.stream().limit(survivingWrites).forEach((write) -> write.effect().run());
		return crash();
	}

	/**
	 * Simulate a crash that only durable writes survive, and return the disk that the
	 * next process finds.
	 */
	ScriptedStorage crash() {
		PersistentState left = this.persistentState;
		if (left == null) {
			return (this.lost != null) ? lost(this.lost) : new ScriptedStorage();
		}
		PersistentState hinted = left.withCommitNumber(Math.max(this.commitNumber, left.commitNumber()));
		return new ScriptedStorage(new StoredState(hinted, null, this.entries));
	}

	public PersistentState persistentState() {
		PersistentState current = this.persistentState;
		if (current == null) {
			throw new AssertionError("No persistent state was stored");
		}
		return current;
	}

	@Override
	public long volumeQuotaBytes() {
		return this.volumeQuotaBytes;
	}

	@Override
	public boolean isDurable() {
		return true;
	}

	@Override
	public @Nullable StoredState load() {
		return this.found;
	}

	@Override
	public @Nullable String whyStateLost() {
		return (this.persistentState == null) ? this.lost : null;
	}

	@Override
	public void append(Entry entry) {
		write("append " + entry.viewstamp(), () -> this.entries.add(entry));
	}

	@Override
	public void persist(PersistentState newState) {
		write("promise " + newState.view() + "/" + newState.lastNormalView(), () -> this.persistentState = newState);
	}

	@Override
	public void replace(long keep, List<Entry> suffix, PersistentState newState) {
		List<Entry> copy = List.copyOf(suffix);
		write("replace " + keep + "+" + copy.size() + " " + newState.view() + "/" + newState.lastNormalView(), () -> {
			this.entries.subList(Math.toIntExact(keep), this.entries.size()).clear();
			this.entries.addAll(copy);
			this.persistentState = newState;
		});
	}

	@Override
	public void install(Checkpoint checkpoint, List<Entry> suffix, PersistentState newState) {
		throw new UnsupportedOperationException();
	}

	@Override
	public void checkpoint(Checkpoint checkpoint) {
		throw new UnsupportedOperationException();
	}

	@Override
	public void commit(long newCommitNumber) {
		this.unflushed.add(new Write("commit " + newCommitNumber, () -> this.commitNumber = newCommitNumber));
	}

	@Override
	public long flush() {
		if (this.unflushed.stream().anyMatch((write) -> !write.description().startsWith("commit"))) {
			this.calls.add("flush");
			this.flushes.add(List.copyOf(this.unflushed));
			this.unflushed.clear();
		}
		return this.flushes.size();
	}

	private void write(String description, Runnable effect) {
		this.calls.add(description);
		this.unflushed.add(new Write(description, effect));
	}

}
