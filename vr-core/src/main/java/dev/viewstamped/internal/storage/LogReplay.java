package dev.viewstamped.internal.storage;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.codec.ByteReader;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import org.jspecify.annotations.Nullable;

/**
 * Replays journal records at startup to rebuild the log, the commit-number and the
 * persistent protocol state, such as the view-number.
 */
final class LogReplay {

	private static final byte[] NO_PAYLOAD = {};

	private final long checkpointOpNumber;

	/** The entries after the checkpoint. */
	private final List<Entry> entries = new ArrayList<>();

	/** The op-number of the first entry in the journal, or 0 if there is none. */
	private long firstOpNumber;

	private long lastOpNumber;

	private @Nullable PersistentState persistentState;

	private long commitNumber;

	private @Nullable Replacement replacement;

	/**
	 * Create a replay.
	 * @param checkpointOpNumber the op-number of the checkpoint. Entries up to it are
	 * checked but not retained, because in total they can be larger than the heap
	 */
	LogReplay(long checkpointOpNumber) {
		this.checkpointOpNumber = checkpointOpNumber;
	}

	/**
	 * A sequence of records that takes effect atomically.
	 */
	private static final class Replacement {

		private final long start;

		private final long keepUpTo;

		private final List<Entry> suffix = new ArrayList<>();

		private @Nullable PersistentState persistentState;

		private Replacement(long start, long keepUpTo) {
			this.start = start;
			this.keepUpTo = keepUpTo;
		}

	}

	List<Entry> entries() {
		return this.entries;
	}

	long firstOpNumber() {
		return this.firstOpNumber;
	}

	long lastOpNumber() {
		return this.lastOpNumber;
	}

	@Nullable PersistentState persistentState() {
		return this.persistentState;
	}

	long commitNumber() {
		return this.commitNumber;
	}

	/**
	 * Return the position at which an incomplete replacement starts.
	 * @param fallback the value to return if there is none
	 */
	long incompleteFrom(long fallback) {
		return (this.replacement != null) ? this.replacement.start : fallback;
	}

	void dropIncomplete() {
		this.replacement = null;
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
				Entry entry = withoutObsoletePayload(ModelCodec.readEntry(body));
				opNumber = entry.opNumber();
				if (this.replacement != null) {
					this.replacement.suffix.add(entry);
				}
				else {
					append(entry);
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
			case COMMIT -> this.commitNumber = Math.max(this.commitNumber, body.readNumber());
			case REPLACE_BEGIN -> {
				if (this.replacement != null) {
					throw new MalformedDataException("A log replacement starts inside another replacement");
				}
				this.replacement = new Replacement(position, body.readNumber());
			}
			case REPLACE_END -> replace();
		}
		body.expectEnd();
		return opNumber;
	}

	private Entry withoutObsoletePayload(Entry entry) {
		if (entry.opNumber() > this.checkpointOpNumber) {
			return entry;
		}
		return new Entry(entry.epoch(), entry.view(), entry.opNumber(), entry.timestampNanos(), entry.operation(),
				entry.client(), entry.session(), entry.requestNumber(), entry.acknowledged(), NO_PAYLOAD);
	}

	private void replace() throws MalformedDataException {
		Replacement complete = this.replacement;
		if (complete == null || complete.persistentState == null) {
			throw new MalformedDataException("The journal contains the end of a log replacement that has no start");
		}
		this.replacement = null;
		truncate(complete.keepUpTo);
		for (Entry entry : complete.suffix) {
			append(entry);
		}
		restoreState(complete.persistentState);
	}

	private void restoreState(PersistentState read) {
		this.persistentState = read;
		this.commitNumber = Math.max(this.commitNumber, read.commitNumber());
	}

	private void append(Entry entry) throws MalformedDataException {
		truncate(entry.opNumber() - 1);
		if (this.firstOpNumber == 0) {
			this.firstOpNumber = entry.opNumber();
		}
		else if (entry.opNumber() != this.lastOpNumber + 1) {
			throw new MalformedDataException(
					"Op %s cannot follow op %s".formatted(entry.opNumber(), this.lastOpNumber));
		}
		this.lastOpNumber = entry.opNumber();
		if (entry.opNumber() > this.checkpointOpNumber) {
			this.entries.add(entry);
		}
	}

	private void truncate(long keepUpTo) {
		while (!this.entries.isEmpty() && this.entries.get(this.entries.size() - 1).opNumber() > keepUpTo) {
			this.entries.remove(this.entries.size() - 1);
		}
		this.lastOpNumber = Math.min(this.lastOpNumber, keepUpTo);
		if (this.lastOpNumber < this.firstOpNumber) {
			this.firstOpNumber = 0;
			this.lastOpNumber = 0;
		}
	}

}
