package dev.viewstamped.internal.storage;

import java.io.IOException;

import dev.viewstamped.internal.protocol.state.Checkpoint;

/**
 * Decides how much the journal may still grow, and when space must be freed. The files of
 * a replica must stay within {@link DurableOptions#boundBytes their bound} and within the
 * volume, and there must always be room for one more checkpoint, because only a
 * checkpoint can free space.
 */
final class DiskBudget {

	private final StateFiles files;

	private final StorageDirectory directory;

	private final DurableOptions options;

	/** The room after the latest batch that needed space. */
	private volatile long roomBytes = Long.MAX_VALUE;

	DiskBudget(StateFiles files) {
		this.files = files;
		this.directory = files.context().directory();
		this.options = files.context().options();
	}

	/**
	 * Return the room that a whole state needs. Its checkpoint uses the space that is
	 * reserved for one like the latest, unless a checkpoint in progress has taken that.
	 */
	long neededBytes(StorageQueue.Replace state, boolean checkpointInProgress) {
		Checkpoint checkpoint = state.checkpoint();
		long checkpointBytes = (checkpoint != null) ? checkpoint.snapshot().encodedBytes() : 0;
		return state.bytes() + Math.max(0, checkpointBytes - (checkpointInProgress ? 0 : latestBytes()));
	}

	void measure(Journal journal, long neededBytes) throws IOException {
		this.roomBytes = measureRoomBytes(journal) - neededBytes;
	}

	boolean isMeasured() {
		return this.roomBytes != Long.MAX_VALUE;
	}

	boolean hasRoom() {
		return this.roomBytes >= 0;
	}

	/**
	 * Return whether to delete the previous checkpoint file. That begins while some room
	 * is left, because the latest file must be verified first, which takes time.
	 */
	boolean shouldDropFallback() {
		return this.roomBytes < latestBytes() / 4 && this.files.hasFallback();
	}

	/**
	 * Keeping the previous checkpoint takes room for the new file, and for the journal up
	 * to the next one.
	 */
	boolean shouldReplacePrevious(CheckpointFile file) {
		return this.files.superblock().checkpoints().size() < 2 && this.roomBytes < file.bytes() * 3 / 2;
	}

	/** Return whether the journal might have to wait for the file being written. */
	boolean isCheckpointUrgent(long writtenBytes) {
		return this.roomBytes < Math.max(0, latestBytes() - writtenBytes);
	}

	/**
	 * Measure the files, and return the room for further ones. A checkpoint that is being
	 * written uses the space that is reserved for it, so it does not reduce the room.
	 * @return the room in bytes, which is negative if the reserved space is not free
	 * @throws IOException if an I/O error occurs
	 */
	private long measureRoomBytes(Journal journal) throws IOException {
		long segmentBytes = this.options.segmentBytes();
		// The active and the spare segment count at their full size
		long pendingBytes = Math.max(0, segmentBytes - size(journal.activeFile()))
				+ Math.max(0, segmentBytes - size(SpareSegment.FILE));
		long usedBytes = size(SpareSegment.FILE);
		long temporaryBytes = 0;
		for (String name : this.directory.list()) {
			if (CheckpointFile.isName(name) && CheckpointFiles.isTemporary(name)) {
				temporaryBytes += size(name);
			}
			else if (!name.equals(Housekeeping.OBSOLETE_FILE)
					&& (CheckpointFile.isName(name) || SegmentHeader.segment(name) > 0)) {
				usedBytes += size(name);
			}
		}
		// Measured last, because a listed file may have got this name meanwhile
		usedBytes += size(Housekeeping.OBSOLETE_FILE);
		long latestBytes = latestBytes();
		long largestBytes = Math.max(this.options.quotaBytes(), latestBytes);
		// A state that replaces the stored one comes with log entries, so a quarter of
		// its size is reserved too
		long withinBound = this.options.boundBytes(latestBytes) - usedBytes - largestBytes - largestBytes / 4;
		long nextBytes = Math.min(largestBytes, latestBytes + this.files.context().meter().bytes());
		long withinVolume = this.directory.usableBytes() - Math.max(0, nextBytes - temporaryBytes);
		// A replacing state also starts a segment of its own
		return Math.min(withinBound, withinVolume) - pendingBytes - segmentBytes;
	}

	/**
	 * Return whether writing the whole state again would fit, and would free space.
	 * @throws IOException if an I/O error occurs
	 */
	boolean isWorthRewriting(Journal journal) throws IOException {
		return !journal.hasOneSegment() && this.directory.usableBytes() >= latestBytes() + this.options.segmentBytes();
	}

	private long latestBytes() {
		return this.files.superblock().latestFileBytes();
	}

	private long size(String name) throws IOException {
		return Math.max(0, this.directory.size(name));
	}

}
