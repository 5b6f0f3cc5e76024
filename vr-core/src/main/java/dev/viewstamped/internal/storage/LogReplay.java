package dev.viewstamped.internal.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.CheckpointReplay;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Replays journal records to rebuild the log after a checkpoint, the commit-number and
 * the persistent protocol state, such as the view-number.
 * <p>
 * A <em>gap</em> is a run of damaged records, which may have held anything. After a gap,
 * the persistent state is known again at the next persistent-state record. The log is
 * known again once a record replaces everything after the checkpoint, or appends an entry
 * of the same view as the preceding entry. In the latter case, the same primary created
 * both entries, so the gap cannot have replaced the earlier one.
 * <p>
 * If the checkpoint and the entries together exceed a limit, the committed entries are
 * applied to the checkpoint as they are read.
 */
final class LogReplay {

	/** The heap that an entry takes besides its payload. */
	private static final int ENTRY_BYTES = 128;

	private long checkpointOpNumber;

	/** The stored checkpoint, until entries are applied to it. */
	private @Nullable Checkpoint checkpoint;

	private @Nullable CheckpointReplay advanced;

	/** How much more may be loaded before entries are applied to the checkpoint. */
	private long roomBytes = Long.MAX_VALUE;

	/** The consecutive entries after the checkpoint. */
	private final List<Entry> entries = new ArrayList<>();

	private long lastOpNumber;

	private @Nullable PersistentState persistentState;

	private long commitNumber;

	private @Nullable Replacement replacement;

	private boolean logKnown = true;

	private boolean stateKnown;

	/**
	 * Whether damaged records were skipped, so that a {@code REPLACE_END} record may
	 * appear without its {@code REPLACE_BEGIN}.
	 */
	private boolean afterGap;

	/**
	 * Create a replay.
	 * @param baseOpNumber the op-number at which the log ends if it has no records
	 * @param checkpointOpNumber the op-number of the checkpoint. Entries up to it are not
	 * retained, because in total they can be larger than the heap
	 */
	LogReplay(long baseOpNumber, long checkpointOpNumber) {
		this.lastOpNumber = baseOpNumber;
		this.checkpointOpNumber = checkpointOpNumber;
	}

	/**
	 * Create a replay that starts at a checkpoint, of which the caller should keep no
	 * reference.
	 * @param limitBytes the {@linkplain DurableOptions#loadLimitBytes() limit} for
	 * loading
	 */
	LogReplay(long baseOpNumber, Checkpoint checkpoint, long limitBytes) {
		this(baseOpNumber, checkpoint.opNumber());
		this.checkpoint = checkpoint;
		if (CheckpointReplay.accepts(checkpoint)) {
			this.roomBytes = limitBytes - checkpoint.snapshot().encodedBytes();
		}
	}

	long checkpointOpNumber() {
		return this.checkpointOpNumber;
	}

	/**
	 * Return whether the log and state were fully rebuilt, despite any damaged records.
	 */
	boolean isComplete() {
		return this.logKnown && this.stateKnown;
	}

	long lastOpNumber() {
		return this.lastOpNumber;
	}

	/**
	 * Return the state rebuilt from the records. Its log may be only a prefix of the
	 * original log, unless the replay {@linkplain #isComplete() is complete}.
	 * @return the state, or {@code null} if no record held a persistent state
	 */
	@Nullable StoredState state() {
		Checkpoint base = (this.advanced != null) ? this.advanced.checkpoint() : this.checkpoint;
		long committed = Math.min(heldOpNumber(), Math.max(this.checkpointOpNumber, this.commitNumber));
		return (this.persistentState != null)
				? new StoredState(this.persistentState.withCommitNumber(committed), base, this.entries) : null;
	}

	/**
	 * Finish a segment, discarding any log replacement that lacks its end record.
	 * @param end the position after the last valid record
	 * @return the position after the last record that took effect
	 */
	long endSegment(long end) {
		Replacement incomplete = this.replacement;
		this.replacement = null;
		return (incomplete != null) ? incomplete.start : end;
	}

	/**
	 * Note that damaged records were skipped although they had been synced. If they
	 * interrupt a log replacement, it takes effect even without its end record, because
	 * all records of a replacement are synced together.
	 */
	void gap() {
		finishReplacement();
		this.logKnown = false;
		this.stateKnown = false;
		this.afterGap = true;
	}

	/**
	 * Replay a journal record.
	 * @param record the record
	 * @param position the position at which the record starts
	 * @return the op-number of the entry in the record, or 0 if it contains no entry
	 * @throws MalformedDataException if the record is invalid or is inconsistent with
	 * earlier records
	 */
	long apply(SegmentReader.Found record, long position) throws MalformedDataException {
		ByteReader body = record.body();
		long opNumber = 0;
		switch (record.type()) {
			case ENTRY -> {
				Entry entry = ModelCodec.readEntry(body);
				opNumber = entry.opNumber();
				if (this.replacement == null) {
					append(entry);
				}
				else if (opNumber > this.checkpointOpNumber) {
					this.replacement.suffix.add(entry);
				}
				else {
					// The checkpoint covers this entry, so note only its op-number
					this.replacement.keepUpTo = opNumber;
				}
			}
			case PERSISTENT_STATE -> {
				PersistentState read = PersistentStateCodec.read(body);
				if (this.replacement != null) {
					this.replacement.persistentState = read;
				}
				else {
					restoreState(read);
				}
			}
			case COMMIT -> commit(body.readNumber());
			case REPLACE_BEGIN -> {
				if (this.replacement != null) {
					throw new MalformedDataException("A log replacement starts inside another replacement");
				}
				this.replacement = new Replacement(position, body.readNumber());
			}
			case REPLACE_END -> {
				if (this.replacement == null && !this.afterGap) {
					throw new MalformedDataException("A log replacement ends that has no start");
				}
				finishReplacement();
				this.afterGap = false;
			}
		}
		body.expectEnd();
		return opNumber;
	}

	private void finishReplacement() {
		Replacement finished = this.replacement;
		this.replacement = null;
		if (finished != null) {
			truncate(finished.keepUpTo);
			finished.suffix.forEach(this::append);
			if (finished.persistentState != null) {
				restoreState(finished.persistentState);
			}
		}
	}

	private void restoreState(PersistentState read) {
		this.persistentState = read;
		this.stateKnown = true;
		commit(read.commitNumber());
	}

	/**
	 * Raise the commit-number, unless damaged records were skipped and the log is still
	 * uncertain. Those records may have replaced log entries, and the outdated entries
	 * that were replayed must not be marked as committed.
	 */
	private void commit(long number) {
		if (this.logKnown) {
			this.commitNumber = Math.max(this.commitNumber, number);
			if (this.roomBytes < 0) {
				applyCommitted();
			}
		}
	}

	private void applyCommitted() {
		int count = Math.clamp(this.commitNumber - this.checkpointOpNumber, 0, this.entries.size());
		if (count == 0) {
			return;
		}
		if (this.advanced == null) {
			this.advanced = new CheckpointReplay(Objects.requireNonNull(this.checkpoint));
			this.checkpoint = null;
		}
		List<Entry> committed = this.entries.subList(0, count);
		this.advanced.apply(committed);
		committed.clear();
		this.checkpointOpNumber += count;
	}

	private void append(Entry entry) {
		truncate(entry.opNumber() - 1);
		this.lastOpNumber = entry.opNumber();
		if (entry.opNumber() == heldOpNumber() + 1 && (this.logKnown || continuesView(entry))) {
			this.entries.add(entry);
			this.roomBytes -= ENTRY_BYTES + entry.payload().length;
			this.logKnown = true;
		}
	}

	private boolean continuesView(Entry entry) {
		Entry previous = this.entries.getLast();
		return previous.epoch() == entry.epoch() && previous.view() == entry.view();
	}

	private void truncate(long keepUpTo) {
		while (!this.entries.isEmpty() && heldOpNumber() > keepUpTo) {
			this.entries.removeLast();
		}
		this.lastOpNumber = keepUpTo;
		this.logKnown = keepUpTo <= this.checkpointOpNumber || (this.logKnown && keepUpTo <= heldOpNumber());
	}

	private long heldOpNumber() {
		return this.checkpointOpNumber + this.entries.size();
	}

	/**
	 * A sequence of records that takes effect atomically.
	 */
	private static final class Replacement {

		private final long start;

		private long keepUpTo;

		private final List<Entry> suffix = new ArrayList<>();

		private @Nullable PersistentState persistentState;

		private Replacement(long start, long keepUpTo) {
			this.start = start;
			this.keepUpTo = keepUpTo;
		}

	}

}
