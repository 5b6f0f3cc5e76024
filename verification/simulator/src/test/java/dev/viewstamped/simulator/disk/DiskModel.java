package dev.viewstamped.simulator.disk;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.port.DiskStatus;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * A model of the {@link Storage} contract: the contents that a member's disk must have,
 * whatever happens to its processes. Calls take effect in order. All calls before a flush
 * that was reported as stored survive, as does a prefix of the later calls.
 */
public final class DiskModel {

	private final String owner;

	/** Whether loading may apply committed entries to the stored checkpoint. */
	private final boolean advancesCheckpoint;

	/** Calls that may or may not have taken effect. */
	private final Deque<Consumer<DiskContents>> pending = new ArrayDeque<>();

	private final Deque<Flush> flushes = new ArrayDeque<>();

	private final Set<CheckpointId> checkpoints = new HashSet<>();

	private DiskContents contents;

	private long lastCheckpoint;

	private long givenCheckpoint;

	private long called;

	private long applied;

	private long storedSequence;

	private long changes;

	/** The newest versions ever written to the disk. Older releases cannot read them. */
	private Versions versions = Versions.FIRST;

	private boolean damaged;

	/** Whether files were deleted under the process, which has yet to replace them. */
	private boolean vanished;

	/** The number of the last call that writes the whole state. */
	private long lastWholeState;

	private boolean resumed;

	DiskModel(String owner) {
		this(owner, false);
	}

	DiskModel(String owner, boolean advancesCheckpoint) {
		this.advancesCheckpoint = advancesCheckpoint;
		this.owner = owner;
		this.contents = new DiskContents(owner);
	}

	/**
	 * Return the contents that are guaranteed to be on disk.
	 */
	public DiskContents contents() {
		return this.contents;
	}

	/**
	 * Return the versions that a process must support to read the disk.
	 */
	Versions versions() {
		return this.versions;
	}

	/**
	 * Return the op-number of the latest checkpoint that the storage was given, after
	 * which it may delete the entries before it.
	 */
	public long givenCheckpoint() {
		return this.givenCheckpoint;
	}

	private void written(Checkpoint checkpoint) {
		this.checkpoints.add(new CheckpointId(checkpoint.viewstamp(), checkpoint.digest()));
		this.givenCheckpoint = Math.max(this.givenCheckpoint, checkpoint.opNumber());
	}

	private void written(List<Entry> entries) {
		for (Entry entry : entries) {
			if (entry.operation() == Operation.UPGRADE) {
				this.versions = this.versions.union(ReplicaInternals.versions(entry));
			}
		}
	}

	/**
	 * Record that the disk was damaged or replaced with an empty one, so its contents may
	 * be lost.
	 */
	void damaged() {
		this.damaged = true;
	}

	/**
	 * Return whether the contents of the disk may be lost.
	 */
	boolean isDamaged() {
		return this.damaged || this.vanished;
	}

	/**
	 * Record that files were deleted while the process runs.
	 */
	void vanished() {
		this.vanished = true;
	}

	boolean isWritingWholeState() {
		return this.lastWholeState > this.applied;
	}

	/**
	 * Return whether the latest process resumed from the disk.
	 */
	public boolean isResumed() {
		return this.resumed;
	}

	/**
	 * Return whether an earlier process wrote persistent state to the disk.
	 */
	public boolean isUsed() {
		return this.contents.persistentState() != null;
	}

	/**
	 * Wrap the storage of a new process so that this model observes its calls.
	 * @param storage the storage
	 * @param bound is told the size of what the process stores
	 * @param onResume called when the process resumes from the disk
	 * @param onRewrite called when the process writes its whole state again
	 * @param onLoss called when the contents of the disk turn out to be lost
	 * @return the wrapped storage
	 */
	Storage watch(Storage storage, DiskBound bound, Runnable onResume, Runnable onRewrite,
			Consumer<DiskContents> onLoss) {
		this.flushes.clear();
		this.storedSequence = 0;
		return new Watched(storage, bound, onResume, onRewrite, onLoss);
	}

	/**
	 * Record the storage's report that everything submitted before a flush is durable.
	 * @param sequence the sequence number of the flush
	 */
	void stored(long sequence) {
		this.storedSequence = sequence;
		while (!this.flushes.isEmpty() && this.flushes.getFirst().sequence() <= sequence) {
			long calls = this.flushes.removeFirst().calls();
			while (this.applied < calls) {
				applyNext();
			}
		}
	}

	/**
	 * Return how many times the guaranteed contents of the disk have changed.
	 */
	public long changes() {
		return this.changes;
	}

	private void applyNext() {
		this.changes++;
		this.applied++;
		this.pending.removeFirst().accept(this.contents);
	}

	private void loaded(@Nullable StoredState state, Consumer<DiskContents> onLoss) {
		this.resumed = state != null;
		this.damaged = isDamaged();
		this.vanished = false;
		if (state == null) {
			check(this.damaged || !isUsed(), "S4-DISK-REMEMBERS",
					"%s lost %s and a log up to op %d, although both were durable", this.owner,
					this.contents.persistentState(), this.contents.opNumber());
			DiskContents previous = reset();
			if (previous.persistentState() != null) {
				onLoss.accept(previous);
			}
			return;
		}
		String difference = difference(state);
		while (difference != null && !this.pending.isEmpty()) {
			applyNext();
			difference = difference(state);
		}
		check(difference == null, "S4-DISK-REMEMBERS", "%s has %s, which matches no prefix of its writes: %s",
				this.owner, describe(state), difference);
		forgetPending();
		Checkpoint checkpoint = state.checkpoint();
		this.lastCheckpoint = (checkpoint != null) ? checkpoint.opNumber() : 0;
		this.givenCheckpoint = Math.max(this.givenCheckpoint, this.lastCheckpoint);
		this.damaged = false;
	}

	/**
	 * Reset the model to an empty disk.
	 * @return the previous contents
	 */
	DiskContents reset() {
		DiskContents previous = this.contents;
		this.changes++;
		this.versions = Versions.FIRST;
		this.contents = new DiskContents(this.owner);
		forgetPending();
		this.checkpoints.clear();
		this.givenCheckpoint = 0;
		this.lastCheckpoint = 0;
		this.damaged = false;
		this.vanished = false;
		return previous;
	}

	/**
	 * Describe how the loaded state differs from the expected state.
	 */
	private @Nullable String difference(StoredState state) {
		PersistentState persistentState = this.contents.persistentState();
		if (persistentState == null
				|| !persistentState.withCommitNumber(0).equals(state.persistentState().withCommitNumber(0))) {
			return "the persistent state is " + persistentState;
		}
		Checkpoint checkpoint = state.checkpoint();
		long base = (checkpoint != null) ? checkpoint.opNumber() : 0;
		if (base + state.entries().size() != this.contents.opNumber() || base < this.contents.baseOpNumber()) {
			return "the log ends at op " + this.contents.opNumber() + " and starts after "
					+ this.contents.baseOpNumber();
		}
		if (checkpoint != null) {
			Viewstamp known = this.contents.viewstamp(base);
			// The contents of an advanced checkpoint are checked once its replica runs
			boolean advanced = this.advancesCheckpoint
					&& this.checkpoints.stream().anyMatch((id) -> id.opNumber() < base)
					&& this.checkpoints.stream().noneMatch((id) -> id.opNumber() == base);
			if (!checkpoint.viewstamp().equals(known) || !(advanced
					|| this.checkpoints.contains(new CheckpointId(checkpoint.viewstamp(), checkpoint.digest())))) {
				return "no such checkpoint was stored; op " + base + " is " + known;
			}
		}
		long op = base;
		for (Entry entry : state.entries()) {
			op++;
			if (!entry.viewstamp().equals(this.contents.viewstamp(op))) {
				return "op " + op + " is " + this.contents.viewstamp(op);
			}
		}
		return (base < this.lastCheckpoint && !this.damaged) ? "the checkpoint was at " + this.lastCheckpoint : null;
	}

	private static String describe(StoredState state) {
		Checkpoint checkpoint = state.checkpoint();
		List<Entry> entries = state.entries();
		return state.persistentState() + ", checkpoint " + ((checkpoint != null) ? checkpoint.viewstamp() : "none")
				+ (entries.isEmpty() ? ", no entries" : ", entries " + entries.get(0).viewstamp() + " to "
						+ entries.get(entries.size() - 1).viewstamp());
	}

	private void forgetPending() {
		this.pending.clear();
		this.flushes.clear();
		this.applied = this.called;
	}

	private record Flush(long sequence, long calls) {

	}

	/**
	 * Records each call and delegates it to the real storage.
	 */
	private final class Watched implements Storage {

		private final Storage storage;

		private final DiskBound bound;

		private final Runnable onResume;

		private final Runnable onRewrite;

		private final Consumer<DiskContents> onLoss;

		private Watched(Storage storage, DiskBound bound, Runnable onResume, Runnable onRewrite,
				Consumer<DiskContents> onLoss) {
			this.storage = storage;
			this.bound = bound;
			this.onResume = onResume;
			this.onRewrite = onRewrite;
			this.onLoss = onLoss;
		}

		@Override
		public boolean isDurable() {
			return this.storage.isDurable();
		}

		@Override
		public @Nullable StoredState load() {
			StoredState state = this.storage.load();
			loaded(state, this.onLoss);
			if (state != null) {
				this.onResume.run();
			}
			return state;
		}

		@Override
		public @Nullable StoredState readAhead() {
			return this.storage.readAhead();
		}

		@Override
		public @Nullable String whyStateLost() {
			return this.storage.whyStateLost();
		}

		@Override
		public @Nullable StoredState salvage() {
			return this.storage.salvage();
		}

		@Override
		public void append(Entry entry) {
			written(List.of(entry));
			add((disk) -> disk.append(entry));
			this.storage.append(entry);
		}

		@Override
		public void persist(PersistentState persistentState) {
			add((disk) -> disk.persist(persistentState));
			this.storage.persist(persistentState);
		}

		@Override
		public void replace(long keep, List<Entry> suffix, PersistentState persistentState) {
			List<Entry> copy = List.copyOf(suffix);
			written(copy);
			add((disk) -> disk.replace(keep, copy, persistentState));
			measure(null, copy);
			this.storage.replace(keep, copy, persistentState);
		}

		@Override
		public void install(Checkpoint checkpoint, List<Entry> suffix, PersistentState persistentState) {
			List<Entry> copy = List.copyOf(suffix);
			written(copy);
			DiskModel.this.versions = DiskModel.this.versions.union(ReplicaInternals.versions(checkpoint));
			written(checkpoint);
			addWholeState((disk) -> disk.install(checkpoint, copy, persistentState));
			measure(checkpoint, copy);
			this.storage.install(checkpoint, copy, persistentState);
		}

		@Override
		public void rewrite(@Nullable Checkpoint checkpoint, List<Entry> suffix, PersistentState persistentState) {
			List<Entry> copy = List.copyOf(suffix);
			if (checkpoint != null) {
				written(checkpoint);
				addWholeState((disk) -> disk.install(checkpoint, copy, persistentState));
			}
			else {
				addWholeState((disk) -> disk.replace(0, copy, persistentState));
			}
			this.onRewrite.run();
			measure(checkpoint, copy);
			this.storage.rewrite(checkpoint, copy, persistentState);
		}

		@Override
		public DiskStatus poll(long nowNanos) {
			return this.storage.poll(nowNanos);
		}

		@Override
		public boolean wantsCheckpoint() {
			return this.storage.wantsCheckpoint();
		}

		@Override
		public void checkpoint(Checkpoint checkpoint) {
			written(checkpoint);
			measure(checkpoint, List.of());
			this.storage.checkpoint(checkpoint);
		}

		@Override
		public boolean acceptsPurge() {
			return this.storage.acceptsPurge();
		}

		@Override
		public void purge(Checkpoint checkpoint) {
			written(checkpoint);
			measure(checkpoint, List.of());
			this.storage.purge(checkpoint);
		}

		@Override
		public void commit(long commitNumber) {
			this.storage.commit(commitNumber);
		}

		@Override
		public long flush() {
			long sequence = this.storage.flush();
			DiskModel.this.flushes.addLast(new Flush(sequence, DiskModel.this.called));
			if (sequence <= DiskModel.this.storedSequence) {
				// The storage wrote the data before the flush was requested
				stored(DiskModel.this.storedSequence);
			}
			return sequence;
		}

		private void measure(@Nullable Checkpoint checkpoint, List<Entry> log) {
			if (checkpoint != null) {
				this.bound.onCheckpoint(checkpoint);
			}
			this.bound.onLog(log);
		}

		private void addWholeState(Consumer<DiskContents> effect) {
			add(effect.andThen((disk) -> DiskModel.this.vanished = false));
			DiskModel.this.lastWholeState = DiskModel.this.called;
		}

		private void add(Consumer<DiskContents> effect) {
			DiskModel.this.pending.addLast(effect);
			DiskModel.this.called++;
		}

	}

}
