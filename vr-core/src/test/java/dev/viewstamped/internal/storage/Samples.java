package dev.viewstamped.internal.storage;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;

/**
 * Sample values for storage tests.
 */
final class Samples {

	static final StorageIdentity IDENTITY = new StorageIdentity("group", 1);

	/**
	 * Options for segments of a few records each and a checkpoint file every few
	 * segments.
	 */
	static final DurableOptions SMALL = new DurableOptions(700, 300, 600, 1 << 20, 10_000, DurableOptions.NO_QUOTA,
			Long.MAX_VALUE);

	private static final UUID GROUP = new UUID(7, 8);

	private Samples() {
	}

	static Entry entry(long view, long opNumber) {
		return entry(view, opNumber, Operation.COMMAND);
	}

	static Entry entry(long view, long opNumber, Operation operation) {
		byte[] payload = ("command " + opNumber + " of view " + view).getBytes(StandardCharsets.UTF_8);
		return new Entry(0, view, opNumber, 1000 * opNumber, operation, new UUID(1, opNumber), 1, opNumber,
				opNumber - 1, payload);
	}

	static List<Entry> entries(long view, long first, long last) {
		List<Entry> entries = new ArrayList<>();
		for (long opNumber = first; opNumber <= last; opNumber++) {
			entries.add(entry(view, opNumber));
		}
		return entries;
	}

	static PersistentState persistentState(long view) {
		return persistentState(view, Versions.OLDEST_PROTOCOL);
	}

	static PersistentState persistentState(long view, int protocol) {
		Configuration configuration = new Configuration(0,
				List.of(new Member(0, "a:1"), new Member(1, "b:1"), new Member(2, "c:1")));
		return new PersistentState(GROUP, configuration, view, Math.max(0, view - 1), 3, CrashVector.of(1, 3, 2), 0,
				protocol);
	}

	static Checkpoint checkpoint(long opNumber) {
		byte[] section = new byte[200];
		section[0] = (byte) opNumber;
		return Checkpoint.take(new Viewstamp(0, 1, opNumber), Snapshot.EMPTY.with("replica", section));
	}

	/**
	 * Convert entries to strings for comparison, because their payload arrays do not
	 * compare by content.
	 */
	static List<String> text(List<Entry> entries) {
		return entries.stream()
			.map((entry) -> entry.viewstamp() + " " + entry.timestampNanos() + " " + entry.operation() + " "
					+ entry.client() + " " + entry.session() + " " + entry.requestNumber() + " " + entry.acknowledged()
					+ " " + new String(entry.payload(), StandardCharsets.UTF_8))
			.toList();
	}

}
