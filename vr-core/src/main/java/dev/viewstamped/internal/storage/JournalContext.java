package dev.viewstamped.internal.storage;

/**
 * Shared dependencies of the write-ahead journal.
 *
 * @param directory the storage directory
 * @param options the size limits
 * @param lanes the executors and the clock
 * @param spare the preallocated file for the next segment
 * @param meter the journal statistics
 * @param newestFormat the newest format that this release reads
 */
record JournalContext(StorageDirectory directory, DurableOptions options, StorageLanes lanes, SpareSegment spare,
		JournalMeter meter, DirectoryFormat newestFormat) {

	static JournalContext of(StorageDirectory directory, DurableOptions options, StorageLanes lanes,
			DirectoryFormat newestFormat) {
		return new JournalContext(directory, options, lanes, new SpareSegment(directory, options.segmentBytes()),
				new JournalMeter(), newestFormat);
	}

}
