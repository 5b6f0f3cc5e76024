package dev.viewstamped.internal.storage;

/**
 * Shared dependencies of the write-ahead journal.
 *
 * @param directory the storage directory
 * @param options the size limits
 * @param lanes the executors and the clock
 * @param spare the preallocated file for the next segment
 * @param meter the journal statistics
 */
record JournalContext(StorageDirectory directory, DurableOptions options, StorageLanes lanes, SpareSegment spare,
		JournalMeter meter) {

	static JournalContext of(StorageDirectory directory, DurableOptions options, StorageLanes lanes) {
		return new JournalContext(directory, options, lanes, new SpareSegment(directory, options.segmentBytes()),
				new JournalMeter());
	}

}
