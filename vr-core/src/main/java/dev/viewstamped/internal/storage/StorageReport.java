package dev.viewstamped.internal.storage;

/**
 * Status and statistics of a replica's journal and checkpoint files, for operators.
 *
 * @param location the storage directory
 * @param failed whether the disk has failed
 * @param journalBytes the size of the journal
 * @param segments the number of journal segment files
 * @param syncCount the number of journal syncs since startup
 * @param totalSyncNanos the duration of all syncs together
 * @param lastSyncNanos the duration of the last sync
 * @param checkpointOpNumber the op-number of the latest checkpoint file, or 0 if there is
 * none
 * @param checkpointBytes the size of that file
 * @param losses how often files were removed or replaced while in use
 */
public record StorageReport(String location, boolean failed, long journalBytes, int segments, long syncCount,
		long totalSyncNanos, long lastSyncNanos, long checkpointOpNumber, long checkpointBytes, long losses) {

	/** Return the report of a directory that no replica has open. */
	public static StorageReport closed(String location) {
		return new StorageReport(location, false, 0, 0, 0, 0, 0, 0, 0, 0);
	}

}
