package dev.viewstamped.internal.protocol.replica.log;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;

/**
 * A replica's in-memory operation log (§4), with entries indexed by consecutive
 * op-numbers. Entries up to the base have been applied and truncated (§5.1).
 */
public final class Log {

	private final LogChunks chunks = new LogChunks();

	/** The last op-number of each view before that of the last entry, oldest first. */
	private final List<History.Run> finishedRuns = new ArrayList<>();

	private LogBase base = LogBase.ZERO;

	private long opNumber;

	private Viewstamp lastViewstamp = Viewstamp.ZERO;

	/**
	 * Return the point up to which the log was truncated.
	 */
	public LogBase base() {
		return this.base;
	}

	/**
	 * Return the op-number of the first retained entry, or of the next entry if the log
	 * is empty.
	 */
	public long firstOpNumber() {
		return this.base.opNumber() + 1;
	}

	/**
	 * Return the op-number after which the log knows the view of every entry, even of
	 * truncated ones. It starts at 0, or where a group that was restored from a backup
	 * began, and advances when very old views are forgotten.
	 */
	public long originOpNumber() {
		return historyStart().opNumber();
	}

	public long opNumber() {
		return this.opNumber;
	}

	public long bytes() {
		return this.chunks.bytes();
	}

	/**
	 * Return the memory that the entries after an op-number use.
	 * @param opNumber an op-number that does not precede the base
	 */
	public long bytesAfter(long opNumber) {
		return this.chunks.bytes(opNumber + 1, this.opNumber);
	}

	public Viewstamp lastViewstamp() {
		return this.lastViewstamp;
	}

	/**
	 * Return the op-number of the last entry that precedes a view.
	 * @param view the view of the last entry, or a later one
	 */
	public long lastOpNumberBefore(long epoch, long view) {
		if (this.lastViewstamp.epoch() != epoch || this.lastViewstamp.view() != view) {
			return this.opNumber;
		}
		return this.finishedRuns.isEmpty() ? originOpNumber() : this.finishedRuns.getLast().lastOpNumber();
	}

	public long lastTimestampNanos() {
		return timestampNanos(this.opNumber);
	}

	/**
	 * Return the replicated time of an entry.
	 * @param opNumber the op-number; a truncated entry yields the timestamp of the base
	 */
	public long timestampNanos(long opNumber) {
		return (opNumber <= this.base.opNumber()) ? this.base.timestampNanos() : get(opNumber).timestampNanos();
	}

	public Entry get(long opNumber) {
		if (opNumber < firstOpNumber() || opNumber > this.opNumber) {
			throw new IllegalArgumentException("Op " + opNumber + " is not in the log, which holds ops "
					+ firstOpNumber() + " to " + this.opNumber);
		}
		return this.chunks.get(opNumber);
	}

	/**
	 * Return the viewstamp at an op-number.
	 * @param opNumber the op-number, which must not precede the start of
	 * {@link #history()}
	 */
	public Viewstamp viewstamp(long opNumber) {
		return (opNumber <= this.base.opNumber()) ? this.base.history().viewstamp(opNumber) : get(opNumber).viewstamp();
	}

	/**
	 * Return whether an entry can be appended. It must have the next op-number, the same
	 * or a later view, and a later timestamp.
	 */
	public boolean isFollowedBy(Entry entry) {
		Viewstamp last = this.lastViewstamp;
		boolean laterView = entry.epoch() > last.epoch()
				|| (entry.epoch() == last.epoch() && entry.view() >= last.view());
		return entry.opNumber() == this.opNumber + 1 && laterView && entry.timestampNanos() > lastTimestampNanos();
	}

	public void append(Entry entry) {
		if (!isFollowedBy(entry)) {
			throw new IllegalStateException("The entry " + entry.viewstamp() + " does not follow " + this.lastViewstamp
					+ ", or its timestamp is not later than that of the previous entry");
		}
		Viewstamp last = this.lastViewstamp;
		if (this.opNumber > historyStart().opNumber()
				&& (last.view() != entry.view() || last.epoch() != entry.epoch())) {
			this.finishedRuns.add(new History.Run(last.epoch(), last.view(), last.opNumber()));
		}
		this.opNumber++;
		this.chunks.add(entry);
		this.lastViewstamp = entry.viewstamp();
	}

	/**
	 * Return which view added which op-numbers, including those of truncated entries as
	 * far as they are known.
	 */
	public History history() {
		List<History.Run> runs = new ArrayList<>(this.finishedRuns);
		if (this.opNumber > historyStart().opNumber()) {
			runs.add(new History.Run(this.lastViewstamp.epoch(), this.lastViewstamp.view(), this.opNumber));
		}
		return new History(historyStart(), runs);
	}

	/**
	 * Return the entries starting at an op-number.
	 * @param fromOpNumber the first op-number; the result is empty if that entry was
	 * truncated
	 * @param maxEntries the maximum number of entries
	 * @param maxBytes the maximum total payload size, which a single entry may exceed
	 */
	public List<Entry> slice(long fromOpNumber, int maxEntries, int maxBytes) {
		List<Entry> entries = new ArrayList<>();
		if (fromOpNumber < firstOpNumber()) {
			return entries;
		}
		long payloadBytes = 0;
		for (long op = fromOpNumber; op <= this.opNumber && entries.size() < maxEntries; op++) {
			Entry entry = get(op);
			payloadBytes += entry.payload().length;
			if (!entries.isEmpty() && payloadBytes > maxBytes) {
				break;
			}
			entries.add(entry);
		}
		return entries;
	}

	/**
	 * Replace all entries after an op-number.
	 * @param keep the last op-number to retain, which must not precede the base
	 * @param suffix the entries to append after it
	 */
	public void replaceAfter(long keep, Collection<Entry> suffix) {
		if (keep < this.base.opNumber()) {
			throw new IllegalArgumentException(
					"Cannot replace the entries after op " + keep + " because the log starts at op " + firstOpNumber());
		}
		while (this.opNumber > keep) {
			this.chunks.removeLast(this.opNumber);
			this.opNumber--;
		}
		this.lastViewstamp = viewstamp(this.opNumber);
		while (!this.finishedRuns.isEmpty() && this.finishedRuns.getLast().lastOpNumber() >= this.opNumber) {
			this.finishedRuns.removeLast();
		}
		suffix.forEach(this::append);
	}

	/**
	 * Drop the entries up to an op-number, which becomes the new base. The entries must
	 * have been applied. Other replicas need not have them yet, because they can fetch a
	 * checkpoint instead.
	 * @param throughOpNumber the last op-number to drop; ignored if it is already
	 * truncated
	 */
	public void truncate(long throughOpNumber) {
		if (throughOpNumber <= this.base.opNumber()) {
			return;
		}
		Entry last = get(throughOpNumber);
		History known = LogBase.recent(history().upTo(throughOpNumber));
		this.chunks.removeFirst(firstOpNumber(), throughOpNumber);
		this.finishedRuns.removeIf((run) -> run.lastOpNumber() <= known.begin().opNumber());
		this.base = new LogBase(last.viewstamp(), last.timestampNanos(), known);
	}

	/**
	 * Drop entries up to an op-number, but retain the most recent of them for replicas
	 * that lag only slightly.
	 * @param throughOpNumber the last op-number that may be dropped
	 * @param retainedEntries the maximum number of these entries to retain
	 * @param retainedBytes the maximum memory that the retained entries may use
	 */
	public void truncate(long throughOpNumber, long retainedEntries, long retainedBytes) {
		long excessBytes = this.chunks.bytes(firstOpNumber(), throughOpNumber) - retainedBytes;
		long drop = this.base.opNumber();
		while (drop < throughOpNumber && (excessBytes > 0 || drop < throughOpNumber - retainedEntries)) {
			drop++;
			excessBytes -= this.chunks.bytesOf(drop);
		}
		truncate(drop);
	}

	/**
	 * Reset to an empty log that starts after the given base.
	 */
	public void reset(LogBase newBase) {
		this.chunks.clear(newBase.opNumber() + 1);
		this.finishedRuns.clear();
		this.base = newBase;
		this.opNumber = newBase.opNumber();
		this.lastViewstamp = newBase.viewstamp();
		for (History.Run run : newBase.history().runs()) {
			if (run.lastOpNumber() < newBase.opNumber()) {
				this.finishedRuns.add(run);
			}
		}
	}

	private Viewstamp historyStart() {
		return this.base.history().begin();
	}

}
