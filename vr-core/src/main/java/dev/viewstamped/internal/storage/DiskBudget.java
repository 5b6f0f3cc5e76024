package dev.viewstamped.internal.storage;

import java.io.IOException;

/**
 * Decides how much the journal may still grow. The files of a replica must stay within
 * {@link DurableOptions#boundBytes their bound} and within the volume, and there must
 * always be room for one more checkpoint, because only a checkpoint can free space.
 */
final class DiskBudget {

	private final StateFiles files;

	private final StorageDirectory directory;

	private final DurableOptions options;

	DiskBudget(StateFiles files) {
		this.files = files;
		this.directory = files.context().directory();
		this.options = files.context().options();
	}

	/**
	 * Measure the files, and return the room for further ones. A checkpoint that is being
	 * written uses the space that is reserved for it, so it does not reduce the room.
	 * @return the room in bytes, which is negative if the reserved space is not free
	 * @throws IOException if an I/O error occurs
	 */
	long roomBytes(Journal journal) throws IOException {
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
			else if (CheckpointFile.isName(name) || SegmentHeader.segment(name) > 0) {
				usedBytes += size(name);
			}
		}
		long latestBytes = this.files.superblock().latestFileBytes();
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
		return !journal.hasOneSegment() && this.directory.usableBytes() >= this.files.superblock().latestFileBytes()
				+ this.options.segmentBytes();
	}

	private long size(String name) throws IOException {
		return Math.max(0, this.directory.size(name));
	}

}
