package dev.viewstamped.internal.handler.execution;

import java.nio.charset.StandardCharsets;

import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.protocol.state.ChangeObserver;
import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.support.OversizedChangesException;
import org.jspecify.annotations.Nullable;

/**
 * Measures the changes of a command that may span groups. Changes for another group are
 * sent with their complete values in one command, whose size is limited. The limit covers
 * local changes too, so that the outcome does not depend on key placement.
 */
public final class ChangesSize implements ChangeObserver {

	/**
	 * The limit for all changes of one command. It is chosen so that the changes, encoded
	 * as Base64, can be sent to another group even with the lowest command size limit.
	 */
	public static final int MAX_BYTES = 700 * 1024;

	private long bytes;

	/**
	 * Return the size of a change. Changes to map metadata count as zero, so that a
	 * command has the same size no matter which groups store its partitions.
	 */
	public static long of(String tree, byte[] key, byte @Nullable [] after) {
		if (PartitionedMaps.describesMaps(tree)) {
			return 0;
		}
		return (long) StateSize.ENTRY_OVERHEAD_BYTES + tree.getBytes(StandardCharsets.UTF_8).length + key.length
				+ ((after != null) ? after.length : 0);
	}

	@Override
	public void onChange(String map, byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
		this.bytes += of(map, key, after);
	}

	/**
	 * Add the changes of a unit of work to a log entry, and return their size.
	 */
	public static long add(UnitOfWork work, WriteSetWriter record) {
		ChangesSize size = new ChangesSize();
		record.reportTo(size);
		work.addTo(record);
		return size.bytes;
	}

	public static void check(long bytes) {
		if (bytes > MAX_BYTES) {
			throw new OversizedChangesException(
					("the entries that it changed have %s bytes, but the limit for a command "
							+ "with several partitions, or with a partition and the global state, is %s. "
							+ "Split it into several commands, or split its large values into several entries")
						.formatted(bytes, MAX_BYTES));
		}
	}

}
