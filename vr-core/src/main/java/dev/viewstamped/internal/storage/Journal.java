package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead journal of a replica, consisting of full segments and one active
 * segment. Each segment starts with the persistent state, so earlier segments are needed
 * only for their entries.
 */
final class Journal {

	private final JournalContext context;

	private final Deque<Segment> full = new ArrayDeque<>();

	private JournalWriter active;

	private PersistentState persistentState;

	private long commitNumber;

	private long lastOpNumber;

	private long fullBytes;

	private boolean hasDropped;

	private SyncedMark mark = SyncedMark.NONE;

	private Journal(JournalContext context, SegmentHeader first, PersistentState persistentState) throws IOException {
		this.context = context;
		this.persistentState = persistentState;
		this.active = start(first, true);
	}

	/**
	 * Create a journal with one segment, which is not yet durable.
	 * @param baseOpNumber the op-number after which the log starts
	 */
	static Journal create(JournalContext context, long generation, long segment, long baseOpNumber,
			PersistentState persistentState) throws IOException {
		Journal journal = new Journal(context, new SegmentHeader(generation, segment, 0), persistentState);
		journal.lastOpNumber = baseOpNumber;
		return journal;
	}

	/**
	 * Resume a scanned journal in a new segment, and make the whole journal durable. Data
	 * that an earlier process failed to sync may exist only in the OS page cache, where
	 * the next fsync would skip it, so that data is written again.
	 * @param unsynced the end of the last segment, which may not be durable
	 */
	static Journal resume(JournalContext context, Superblock superblock, JournalScan scan, ByteBuffer unsynced,
			PersistentState persistentState) throws IOException {
		Segment last = scan.last();
		String fileName = SegmentHeader.fileName(last.number());
		context.directory().write(fileName, last.bytes() - unsynced.remaining(), unsynced);
		context.directory().sync(fileName);
		Journal journal = new Journal(context,
				new SegmentHeader(superblock.generation(), last.number() + 1, last.bytes()), persistentState);
		for (Segment segment : scan.segments()) {
			if (segment.number() >= superblock.firstSegment()) {
				journal.full.add(segment);
				journal.fullBytes += segment.bytes();
			}
		}
		journal.commitNumber = persistentState.commitNumber();
		journal.lastOpNumber = scan.replay().lastOpNumber();
		journal.sync();
		context.directory().syncDirectory();
		context.directory().trim(fileName, last.bytes());
		journal.mark();
		return journal;
	}

	long firstSegment() {
		Segment first = this.full.peekFirst();
		return (first != null) ? first.number() : this.active.header().segment();
	}

	String activeFile() {
		return SegmentHeader.fileName(this.active.header().segment());
	}

	boolean hasOneSegment() {
		return this.full.isEmpty();
	}

	/**
	 * Return how much space a batch needs beyond the active segment.
	 */
	long growthBytes(long batchBytes) {
		long segmentBytes = this.context.options().segmentBytes();
		if (this.active.position() + batchBytes <= segmentBytes) {
			return 0;
		}
		return this.active.isFresh() ? this.active.position() + batchBytes - segmentBytes
				: Math.max(segmentBytes, batchBytes);
	}

	/**
	 * Start a new segment if a batch does not fit into the active one. Must be called
	 * only between batches.
	 * @param batchBytes the approximate size of the batch
	 * @throws IOException if an I/O error occurs
	 */
	void reserve(long batchBytes) throws IOException {
		if (!this.active.isFresh() && growthBytes(batchBytes) > 0) {
			startNextSegment();
		}
	}

	/**
	 * Start a new segment, so that the entries so far can be dropped, and cut off what
	 * each earlier segment still holds from a previous use of its file.
	 * @throws IOException if an I/O error occurs
	 */
	void closeSegments() throws IOException {
		sync();
		startNextSegment();
		for (Segment segment : this.full) {
			String fileName = SegmentHeader.fileName(segment.number());
			if (this.context.directory().size(fileName) > segment.bytes()) {
				this.context.directory().trim(fileName, segment.bytes());
				this.context.directory().sync(fileName);
			}
		}
	}

	private void startNextSegment() throws IOException {
		Segment done = this.active.segment();
		SegmentHeader header = this.active.header();
		this.active = start(new SegmentHeader(header.generation(), done.number() + 1, done.bytes()), false);
		this.full.add(done);
		this.fullBytes += done.bytes();
		sync();
		this.context.directory().syncDirectory();
		mark();
	}

	/**
	 * Return whether the file for the next segment should be preallocated now. Once
	 * checkpoints have begun to free segments, this waits until the active segment is
	 * mostly full, because reusing a freed segment is cheaper than zeroing a new file.
	 */
	boolean needsSpareSoon() {
		return !this.hasDropped || this.active.position() >= this.context.options().segmentBytes() / 4 * 3;
	}

	void append(Entry entry) throws IOException {
		this.active.append(entry);
		this.lastOpNumber = entry.opNumber();
	}

	void persist(PersistentState newState) throws IOException {
		this.active.persist(newState);
		this.persistentState = newState;
	}

	void replace(long keepUpTo, List<Entry> suffix, PersistentState newState) throws IOException {
		this.active.replace(keepUpTo, suffix, newState);
		this.persistentState = newState;
		this.lastOpNumber = keepUpTo + suffix.size();
	}

	/**
	 * Write a journal record that repeats the persistent state and the last op-number.
	 * Called before a checkpoint is written, so that a restart from that checkpoint does
	 * not depend on earlier records, which may be damaged.
	 */
	void repeatStateRecord() throws IOException {
		replace(this.lastOpNumber, List.of(), this.persistentState);
	}

	void commit(long newCommitNumber) throws IOException {
		if (newCommitNumber > this.commitNumber) {
			this.active.commit(newCommitNumber);
			this.commitNumber = newCommitNumber;
		}
	}

	void write() throws IOException {
		this.active.write();
	}

	void sync() throws IOException {
		this.active.write();
		if (!this.active.isSynced()) {
			long start = this.context.lanes().nanoTime();
			this.active.sync();
			this.context.meter().synced(this.context.lanes().nanoTime() - start);
			updateMeter();
		}
	}

	/**
	 * Record the position up to which the journal is durable.
	 * @throws IOException if an I/O error occurs
	 */
	void mark() throws IOException {
		SegmentHeader header = this.active.header();
		SyncedMark mark = new SyncedMark(header.generation(), header.segment(), this.active.position());
		mark.write(this.context.directory(), this.context.meter().syncCount());
		this.mark = mark;
	}

	/**
	 * Return whether the directory still holds the latest {@link SyncedMark}, which lets
	 * a restart detect that synced records are missing from the journal.
	 * @throws IOException if an I/O error occurs
	 */
	boolean isMarked() throws IOException {
		return SyncedMark.read(this.context.directory()).equals(this.mark);
	}

	/**
	 * Return the files of the journal, each with the size that it must have at least.
	 */
	Map<String, Long> files() {
		Map<String, Long> files = new LinkedHashMap<>();
		this.full.forEach((segment) -> files.put(SegmentHeader.fileName(segment.number()), segment.bytes()));
		files.put(activeFile(), 0L);
		files.put(SyncedMark.FILE, 0L);
		return files;
	}

	/**
	 * Return the file name of the active segment or of the {@link SyncedMark} if another
	 * process has overwritten that file, or else {@code null}.
	 * @throws IOException if an I/O error occurs
	 */
	@Nullable String findOverwritten() throws IOException {
		if (this.mark.isAfter(SyncedMark.read(this.context.directory()))) {
			return SyncedMark.FILE;
		}
		return this.active.isUntouched() ? null : activeFile();
	}

	/**
	 * Return whether {@link #dropThrough} would drop a segment.
	 */
	boolean hasSegmentsThrough(long opNumber) {
		Segment first = this.full.peekFirst();
		return first != null && first.maxOpNumber() <= opNumber;
	}

	/**
	 * Drop the leading segments that contain no entry after the given op-number.
	 * @return the file names of the dropped segments
	 */
	List<String> dropThrough(long opNumber) {
		List<String> dropped = new ArrayList<>();
		while (hasSegmentsThrough(opNumber)) {
			Segment first = this.full.removeFirst();
			dropped.add(SegmentHeader.fileName(first.number()));
			this.fullBytes -= first.bytes();
			this.hasDropped = true;
		}
		updateMeter();
		return dropped;
	}

	private JournalWriter start(SegmentHeader header, boolean waitForSpare) throws IOException {
		this.context.spare().useAs(header.segment(), waitForSpare);
		return JournalWriter.start(this.context.directory(), header, this.persistentState);
	}

	private void updateMeter() {
		this.context.meter().size(this.fullBytes + this.active.position(), this.full.size() + 1);
	}

}
