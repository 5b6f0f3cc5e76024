package dev.viewstamped.faults;

import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.LedgerHistory.Outcome;
import dev.viewstamped.faults.LedgerHistory.Read;
import dev.viewstamped.faults.LedgerHistory.Write;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.RetryingClient;

/**
 * Sends requests to the {@link ChaosApplication}, and records them. No request is
 * repeated, so the history shows what the library alone achieves. Thread-safe.
 */
final class LedgerClients {

	private final AtomicLong ids = new AtomicLong();

	private final Queue<Write> writes = new ConcurrentLinkedQueue<>();

	private final Queue<Read> reads = new ConcurrentLinkedQueue<>();

	/** The start of the latest acknowledged write, by replica. */
	private final Map<Integer, Long> servedNanos = new ConcurrentHashMap<>();

	/**
	 * Send one write.
	 * @param workMillis how long its handler takes
	 */
	void write(int replica, int workMillis) {
		long id = this.ids.incrementAndGet();
		long startNanos = System.nanoTime();
		Response response = new Browser().send(replica, "POST", "/writes?id=%d&workMillis=%d".formatted(id, workMillis),
				"");
		long endNanos = System.nanoTime();
		Outcome outcome = outcomeOf(response);
		long position = -1;
		if (outcome == Outcome.ACKNOWLEDGED) {
			position = Long.parseLong(response.body());
			this.servedNanos.merge(replica, startNanos, Math::max);
		}
		this.writes.add(new Write(id, replica, workMillis > 0, startNanos, endNanos, outcome, position));
	}

	void read(int replica) {
		long startNanos = System.nanoTime();
		Response response = new Browser().get(replica, "/length");
		if (outcomeOf(response) == Outcome.ACKNOWLEDGED) {
			this.reads.add(new Read(replica, startNanos, System.nanoTime(), Long.parseLong(response.body())));
		}
	}

	private static Outcome outcomeOf(Response response) {
		return switch (response.status()) {
			case 200 -> Outcome.ACKNOWLEDGED;
			case 429, 503 -> Outcome.REFUSED;
			case 504 -> Outcome.UNKNOWN;
			case Response.NONE ->
				response.body().startsWith(ConnectException.class.getName()) ? Outcome.NOT_SENT : Outcome.UNKNOWN;
			default -> throw new AssertionError("Unexpected response: " + response);
		};
	}

	/**
	 * Return whether a replica has acknowledged a write that began after a time.
	 */
	boolean isServedSince(int replica, long nanos) {
		return this.servedNanos.getOrDefault(replica, Long.MIN_VALUE) > nanos;
	}

	LedgerHistory history() {
		return new LedgerHistory(List.copyOf(this.writes), List.copyOf(this.reads));
	}

	/**
	 * Read a whole list from one replica, page by page.
	 */
	static <T> List<T> readAll(int replica, String path, Class<T[]> type) {
		List<T> all = new ArrayList<>();
		while (true) {
			T[] page = RetryingClient.get(replica, path + "?from=" + all.size(), type);
			if (page.length == 0) {
				return all;
			}
			all.addAll(List.of(page));
		}
	}

}
