package dev.viewstamped.internal.storage;

/**
 * Status and statistics of a replica's journal and checkpoint files, for operators.
 *
 * @param location the storage directory
 * @param stateLost whether the data on disk could not be trusted at startup and has not
 * been replaced yet
 * @param failed whether the disk has failed
 * @param journalBytes the size of the journal
 * @param segments the number of journal segment files
 * @param syncCount the number of journal syncs since startup
 * @param totalSyncNanos the duration of all syncs together
 * @param lastSyncNanos the duration of the last sync
 * @param checkpointOpNumber the op-number of the latest checkpoint file, or 0 if there is
 * none
 * @param checkpointBytes the size of that file
 * @param checkpointAgeMillis the time since that file was written, or -1 if there is none
 * @param writingOpNumber the op-number of the checkpoint that is being written, or 0 if
 * there is none
 * @param writtenBytes the number of bytes of that checkpoint written so far
 * @param losses how often files were removed or replaced while in use
 */
public record StorageReport(String location, boolean stateLost, boolean failed, long journalBytes, int segments,
		long syncCount, long totalSyncNanos, long lastSyncNanos, long checkpointOpNumber, long checkpointBytes,
		long checkpointAgeMillis, long writingOpNumber, long writtenBytes, long losses) {

	/** Return the report of a directory that no replica has open. */
	public static StorageReport closed(String location) {
		return new StorageReport(location, false, false, 0, 0, 0, 0, 0, 0, 0, -1, 0, 0, 0);
	}

}
