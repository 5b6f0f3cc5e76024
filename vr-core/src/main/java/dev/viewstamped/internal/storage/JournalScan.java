package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Reads and validates the write-ahead journal without changing it, distinguishing a torn
 * tail from corruption. A torn tail that was never synced is ignored, since it was never
 * acknowledged. Other damaged records are skipped, and the {@link LogReplay} decides
 * whether the log can be rebuilt without them.
 */
final class JournalScan {

	private final StorageDirectory directory;

	private final long generation;

	private final SyncedMark mark;

	private final LogReplay replay;

	private final List<Segment> segments = new ArrayList<>();

	private @Nullable String damage;

	JournalScan(StorageDirectory directory, long generation, SyncedMark mark, LogReplay replay) {
		this.replay = replay;
		this.directory = directory;
		this.generation = generation;
		this.mark = mark;
	}

	/**
	 * Read all segments, starting with the given one.
	 * @param first the number of the first segment
	 * @throws IOException if an I/O error occurs
	 */
	void read(long first) throws IOException {
		long last = lastSegment(first);
		for (long segment = first; segment <= last; segment++) {
			if (header(segment) == null) {
				gap(segment, 0);
			}
			SegmentHeader next = (segment < last) ? header(segment + 1) : null;
			readSegment(segment, (next != null) ? next.previousEnd() : -1);
		}
		if (isMarked(last, last().bytes())) {
			gap(last, last().bytes());
		}
	}

	/**
	 * Describe the first gap, which is a run of damaged or missing journal records.
	 * @return the description, or {@code null} if there is no gap
	 */
	@Nullable String damage() {
		return this.damage;
	}

	List<Segment> segments() {
		return this.segments;
	}

	Segment last() {
		return this.segments.getLast();
	}

	LogReplay replay() {
		return this.replay;
	}

	/**
	 * Read the end of the last segment, from the position at which data may not be
	 * durable.
	 * @throws IOException if an I/O error occurs
	 */
	ByteBuffer readUnsynced() throws IOException {
		boolean marked = this.mark.generation() == this.generation && this.mark.segment() == last().number();
		long from = marked ? this.mark.position() : 0;
		ByteBuffer unsynced = ByteBuffer.allocate(Math.toIntExact(last().bytes() - from));
		this.directory.read(SegmentHeader.fileName(last().number()), from, unsynced);
		return unsynced.clear();
	}

	private long lastSegment(long first) throws IOException {
		long last = first;
		for (String name : this.directory.list()) {
			last = Math.max(last, SegmentHeader.segment(name));
		}
		while (last > first && isUnused(last)) {
			last--;
		}
		return last;
	}

	private @Nullable SegmentHeader header(long segment) throws IOException {
		boolean exists = this.directory.size(SegmentHeader.fileName(segment)) >= 0;
		SegmentHeader header = exists ? SegmentHeader.read(this.directory, segment) : null;
		return (header != null && header.generation() == this.generation) ? header : null;
	}

	/**
	 * Return whether a segment was still being created when the process died.
	 */
	private boolean isUnused(long segment) throws IOException {
		if (isMarked(segment, 0)) {
			return false;
		}
		if (this.directory.size(SegmentHeader.fileName(segment)) < 0) {
			return true;
		}
		SegmentHeader header = SegmentHeader.read(this.directory, segment);
		if (header != null && header.generation() > this.generation) {
			return true;
		}
		SegmentReader reader = new SegmentReader(this.directory, this.generation, segment);
		return (header == null || reader.read(SegmentHeader.BYTES) == null)
				&& !reader.isKnownToBeSynced(SegmentHeader.BYTES);
	}

	private boolean isMarked(long segment, long position) {
		return this.mark.generation() == this.generation
				&& this.mark.isAfter(new SyncedMark(this.generation, segment, position));
	}

	/**
	 * Replay a segment.
	 * @param expectedEnd the position at which its records end, or -1 if that is unknown
	 */
	private void readSegment(long segment, long expectedEnd) throws IOException {
		SegmentReader reader = new SegmentReader(this.directory, this.generation, segment);
		long position = SegmentHeader.BYTES;
		long maxOpNumber = 0;
		while (expectedEnd < 0 || position < expectedEnd) {
			SegmentReader.Found record = reader.read(position);
			if (record != null) {
				maxOpNumber = Math.max(maxOpNumber, apply(record, segment, position));
				position = record.end();
			}
			else if (expectedEnd >= 0 || isMarkedWithin(segment, position) || reader.isKnownToBeSynced(position)) {
				gap(segment, position);
				position = reader.nextRecord(position);
				if (position < 0) {
					position = Math.max(expectedEnd, SegmentHeader.BYTES);
					break;
				}
			}
			else {
				break;
			}
		}
		this.segments.add(new Segment(segment, this.replay.endSegment(position), maxOpNumber));
	}

	private boolean isMarkedWithin(long segment, long position) {
		return this.mark.segment() == segment && isMarked(segment, position);
	}

	private long apply(SegmentReader.Found record, long segment, long position) {
		try {
			return this.replay.apply(record, position);
		}
		catch (MalformedDataException _) {
			gap(segment, position);
			return 0;
		}
	}

	private void gap(long segment, long position) {
		this.replay.gap();
		if (this.damage == null) {
			this.damage = "'%s' is damaged at position %s".formatted(SegmentHeader.fileName(segment), position);
		}
	}

}
