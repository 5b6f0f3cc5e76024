package dev.viewstamped.benchmark.scaling;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The result of a short period of load.
 *
 * @param calls the number of calls
 * @param nanos the time that they took
 */
record Turn(long calls, long nanos) {

	private static final Duration DURATION = Duration.ofMillis(700);

	/**
	 * Repeat a call on several threads, and fail if one of the calls does.
	 */
	static Turn run(int callers, Runnable call) {
		long startNanos = System.nanoTime();
		long calls = Stream.generate(() -> CompletableFuture.supplyAsync(() -> {
			long count = 0;
			for (; System.nanoTime() - startNanos < DURATION.toNanos(); count++) {
				call.run();
			}
			return count;
		}, (task) -> new Thread(task).start()))
			.limit(callers)
			.toList()
			.stream()
			.mapToLong(CompletableFuture::join)
			.sum();
		return new Turn(calls, System.nanoTime() - startNanos);
	}

	double callsPerSecond() {
		return this.calls * 1e9 / this.nanos;
	}

}
