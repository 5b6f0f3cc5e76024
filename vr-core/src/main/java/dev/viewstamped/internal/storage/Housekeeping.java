package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Writes and deletes large files in steps, so that they do not hold up the journal. All
 * replicas do such work at the same position in the log, so a quorum would not hide a
 * stall. The work runs at full speed while something waits for it.
 */
final class Housekeeping {

	/**
	 * The name of a file while it is being deleted. Every release takes it for an
	 * obsolete checkpoint, and deletes it once it has loaded or replaced the state.
	 */
	static final String OBSOLETE_FILE = "checkpoint-obsolete";

	private static final int STEPS_PER_SEGMENT = 4;

	private final JournalContext context;

	private final BooleanSupplier urgent;

	Housekeeping(JournalContext context, BooleanSupplier urgent) {
		this.context = context;
		this.urgent = urgent;
	}

	/** Return an instance for work that the replica waits for. */
	static Housekeeping atFullSpeed(JournalContext context) {
		return new Housekeeping(context, () -> true);
	}

	PeriodicSync syncOf(String fileName) {
		return new PeriodicSync(() -> this.context.directory().sync(fileName), this.context.lanes()::nanoTime,
				this.urgent);
	}

	/**
	 * Delete a file, after shrinking it in steps. A volume that discards freed blocks
	 * stalls all writes for as long as that takes.
	 * @throws IOException if an I/O error occurs
	 */
	void delete(String fileName) throws IOException {
		StorageDirectory directory = this.context.directory();
		long stepBytes = Math.max(1, this.context.options().segmentBytes() / STEPS_PER_SEGMENT);
		long bytes = directory.size(fileName);
		if (bytes <= stepBytes || isSpaceAwaited()) {
			directory.delete(fileName);
			return;
		}
		// A crash must not leave a shortened file under the name of a complete one
		directory.rename(fileName, OBSOLETE_FILE);
		directory.syncDirectory();
		for (bytes -= stepBytes; bytes > 0 && !isSpaceAwaited(); bytes -= stepBytes) {
			directory.trim(OBSOLETE_FILE, bytes);
			directory.sync(OBSOLETE_FILE);
			// The simulator runs the journal only where background work pauses
			this.context.lanes().pause(0);
		}
		directory.delete(OBSOLETE_FILE);
	}

	private boolean isSpaceAwaited() throws IOException {
		return this.urgent.getAsBoolean() || !this.context.spare().hasRoom();
	}

}
