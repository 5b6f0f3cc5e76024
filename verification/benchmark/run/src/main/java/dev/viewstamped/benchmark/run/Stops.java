package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Stops replicas while callers write to them over persistent connections, and counts the
 * writes that receive no response and so have an unknown outcome.
 */
final class Stops {

	private static final int WRITERS = 8;

	private static final int TIMEOUT_SECONDS = 60;

	private static final long WRITING_MILLIS = 1000;

	private final LargeGroup group;

	Stops(LargeGroup group) {
		this.group = group;
	}

	/**
	 * Stop a replica and restart it.
	 * @param id the replica ID
	 * @return the number of writes without a response
	 */
	int stop(int id) throws Exception {
		Endpoint endpoint = this.group.endpoint(id);
		ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
		try {
			List<Future<Integer>> writers = new ArrayList<>();
			for (int i = 0; i < WRITERS; i++) {
				writers.add(threads.submit((Callable<Integer>) () -> write(endpoint)));
			}
			Thread.sleep(WRITING_MILLIS);
			this.group.stop(id, TIMEOUT_SECONDS);
			int unanswered = 0;
			for (Future<Integer> writer : writers) {
				unanswered += writer.get();
			}
			return unanswered;
		}
		finally {
			threads.shutdownNow();
			this.group.start(id);
		}
	}

	/** Write until the replica refuses connections. */
	private static int write(Endpoint endpoint) throws InterruptedException {
		int unanswered = 0;
		while (true) {
			try {
				endpoint.answers("/writes");
			}
			catch (ConnectException ex) {
				return unanswered;
			}
			catch (IOException ex) {
				unanswered++;
			}
		}
	}

}
