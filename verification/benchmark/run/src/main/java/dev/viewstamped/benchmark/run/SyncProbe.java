package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * A plain loop of syncs beside a measurement. It shows when the disk stalls, which a
 * virtual disk also does by itself.
 */
final class SyncProbe {

	private static final int BLOCK_BYTES = 4096;

	private static final int PAUSE_MILLIS = 10;

	private SyncProbe() {
	}

	/**
	 * Overwrite and sync one block on another thread, until the given future is done.
	 * @return the nanoseconds of the longest sync
	 */
	static Future<Long> runUntil(Future<?> end, Path directory) {
		FutureTask<Long> probe = new FutureTask<>(() -> measure(end, directory.resolve("sync-probe")));
		new Thread(probe, "sync-probe").start();
		return probe;
	}

	private static long measure(Future<?> end, Path file) throws IOException, InterruptedException {
		long longestNanos = 0;
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
				StandardOpenOption.DELETE_ON_CLOSE)) {
			while (!end.isDone()) {
				channel.write(ByteBuffer.allocate(BLOCK_BYTES), 0);
				long startNanos = System.nanoTime();
				channel.force(false);
				longestNanos = Math.max(longestNanos, System.nanoTime() - startNanos);
				Thread.sleep(PAUSE_MILLIS);
			}
		}
		return longestNanos;
	}

}
