package dev.viewstamped.faults;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A server that holds a counter for each lock and rejects any fencing token lower than
 * the highest it has seen. Clients read a counter and write back the next value, so
 * admitting two clients concurrently causes a lost update.
 * <p>
 * A client sends {@code read LOCK TOKEN PROCESS THREAD REQUESTED FROM}, receives the
 * counter, and then sends {@code write LOCK TOKEN COUNTER UNTIL}.
 */
final class GuardedResource implements AutoCloseable {

	static final String REFUSED = "refused";

	private static final int BACKLOG = 300;

	private final ServerSocket server = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final Map<String, Counter> counters = new LinkedHashMap<>();

	private final Map<String, Long> latest = new LinkedHashMap<>();

	private final List<Hold> holds = new ArrayList<>();

	private final List<String> violations = new ArrayList<>();

	private int refused;

	GuardedResource() throws IOException {
		this.threads.execute(this::accept);
	}

	int port() {
		return this.server.getLocalPort();
	}

	private void accept() {
		while (!this.server.isClosed()) {
			try {
				Socket client = this.server.accept();
				client.setTcpNoDelay(true);
				this.threads.execute(() -> serve(client));
			}
			catch (IOException ex) {
				// The server socket was closed
				return;
			}
		}
	}

	private void serve(Socket client) {
		int holdIndex = -1;
		try (client;
				BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream()));
				PrintWriter out = new PrintWriter(client.getOutputStream(), true)) {
			for (String line = in.readLine(); line != null; line = in.readLine()) {
				String[] words = line.split(" ");
				if (words[0].equals("read")) {
					Hold hold = new Hold(words[1], Long.parseLong(words[2]), Integer.parseInt(words[3]),
							Integer.parseInt(words[4]), Long.parseLong(words[5]), Long.parseLong(words[6]),
							Long.parseLong(words[6]));
					holdIndex = recordHold(hold);
					out.println(read(hold));
				}
				else {
					out.println(write(holdIndex, Long.parseLong(words[3]), Long.parseLong(words[4])));
				}
			}
		}
		catch (IOException ex) {
			// The process was killed
		}
	}

	private synchronized int recordHold(Hold hold) {
		this.latest.put("%d-%d".formatted(hold.process(), hold.thread()), hold.from());
		this.holds.add(hold);
		return this.holds.size() - 1;
	}

	private synchronized String read(Hold hold) {
		Counter counter = this.counters.computeIfAbsent(hold.lock(), (name) -> new Counter());
		if (hold.number() < counter.highestToken) {
			this.refused++;
			return REFUSED;
		}
		counter.highestToken = hold.number();
		return Long.toString(counter.value);
	}

	private synchronized String write(int holdIndex, long value, long until) {
		Hold hold = this.holds.get(holdIndex).until(until);
		this.holds.set(holdIndex, hold);
		Counter counter = this.counters.computeIfAbsent(hold.lock(), (name) -> new Counter());
		if (hold.number() < counter.highestToken) {
			this.refused++;
			return REFUSED;
		}
		if (value != counter.value + 1) {
			this.violations.add("%s writes %d after %d: another holder entered since it read the counter"
				.formatted(hold, value, counter.value));
		}
		counter.value = value;
		return "done";
	}

	/**
	 * Return the time at which each thread last acquired a lock, keyed by process and
	 * thread index.
	 */
	synchronized Map<String, Long> latest() {
		return Map.copyOf(this.latest);
	}

	/**
	 * Return all holds in the order in which this server first saw them.
	 */
	synchronized List<Hold> holds() {
		return List.copyOf(this.holds);
	}

	/**
	 * Return the lost updates.
	 */
	synchronized List<String> violations() {
		return List.copyOf(this.violations);
	}

	/**
	 * Return the number of requests that were rejected because of a stale fencing token.
	 */
	synchronized int refused() {
		return this.refused;
	}

	@Override
	public void close() throws IOException {
		this.server.close();
		this.threads.shutdownNow();
	}

	private static final class Counter {

		private long highestToken;

		private long value;

	}

}
