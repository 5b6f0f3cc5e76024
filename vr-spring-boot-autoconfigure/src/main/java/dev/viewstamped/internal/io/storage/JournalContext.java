package dev.viewstamped.internal.io.storage;

/**
 * Shared dependencies of the write-ahead journal: directory, options, executors,
 * preallocated segment and statistics.
 *
 * @param directory where they are
 * @param options their sizes
 * @param lanes has the clock
 * @param spare the next segment's file
 * @param meter what they have done
 */
record JournalContext(StorageDirectory directory, DurableOptions options, StorageLanes lanes, SpareSegment spare,
		JournalMeter meter) {

	static JournalContext of(StorageDirectory directory, DurableOptions options, StorageLanes lanes) {
		return new JournalContext(directory, options, lanes, new SpareSegment(directory, options.segmentBytes()),
				new JournalMeter());
	}

}
