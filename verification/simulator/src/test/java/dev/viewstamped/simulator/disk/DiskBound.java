package dev.viewstamped.simulator.disk;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.storage.DurableOptions;
import dev.viewstamped.simulator.check.InvariantViolation;

/**
 * The bound that the documentation promises for a member's journal and checkpoints: 3.5
 * times the larger of the quota and the stored state, plus four segments. The stored
 * state is the largest checkpoint so far, plus the largest log that came in one write.
 */
final class DiskBound {

	private static final long RECORD_BYTES = 64;

	private final String owner;

	private final DurableOptions options;

	private final SimulatedStorage disk;

	private long checkpointBytes;

	private long logBytes;

	DiskBound(String owner, DurableOptions options, SimulatedStorage disk) {
		this.owner = owner;
		this.options = options;
		this.disk = disk;
	}

	void onCheckpoint(Checkpoint checkpoint) {
		if (this.options.quotaBytes() < DiskOptions.MAX_QUOTA_BYTES) {
			ByteArrayOutputStream out = new ByteArrayOutputStream();
			try {
				checkpoint.write(out);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			this.checkpointBytes = Math.max(this.checkpointBytes, out.size());
		}
	}

	void onLog(List<Entry> log) {
		this.logBytes = Math.max(this.logBytes,
				log.stream().mapToLong((entry) -> RECORD_BYTES + entry.payload().length).sum());
	}

	/** Return the size of a volume that is just large enough. */
	long volumeBytes() {
		return boundBytes() + bytes(false);
	}

	void check() {
		InvariantViolation.check(bytes(true) <= boundBytes(), "S40-DISK-BOUND",
				"the files of %s take %d bytes, and their bound is %d: %s", this.owner, bytes(true), boundBytes(),
				this.disk.list().stream().map((name) -> name + "=" + this.disk.size(name)).toList());
	}

	private long boundBytes() {
		return Math.max(this.options.quotaBytes(), this.checkpointBytes + this.logBytes) * 7 / 2
				+ 4 * this.options.segmentBytes();
	}

	private long bytes(boolean bounded) {
		return this.disk.list()
			.stream()
			.filter((name) -> (name.startsWith("journal") || name.startsWith("checkpoint")) == bounded)
			.mapToLong(this.disk::size)
			.sum();
	}

}
