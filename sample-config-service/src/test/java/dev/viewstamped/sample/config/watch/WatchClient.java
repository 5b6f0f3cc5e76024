package dev.viewstamped.sample.config.watch;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A watcher that behaves like a browser's {@code EventSource}, but moves on to the next
 * URL whenever its stream ends.
 */
public class WatchClient implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final long RETRY_MILLIS = 200;

	private final List<Event> events = new ArrayList<>();

	private volatile @Nullable String lastEventId;

	private volatile boolean closed;

	/**
	 * Start watching.
	 * @param urls the URLs of the stream, in the order in which they are tried
	 * @param lastEventId the ID to resume from, if any
	 */
	public WatchClient(List<String> urls, @Nullable String lastEventId) {
		this.lastEventId = lastEventId;
		Thread thread = new Thread(() -> run(urls), "watch-client");
		thread.setDaemon(true);
		thread.start();
	}

	/**
	 * Start watchers that are spread evenly over the replicas, and wait until they are
	 * ready.
	 */
	public static List<WatchClient> spread(int count, List<String> baseUrls, String application) {
		List<String> urls = new ArrayList<>(
				baseUrls.stream().map((url) -> url + "/api/v1/watch?application=" + application).toList());
		List<WatchClient> clients = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			clients.add(new WatchClient(List.copyOf(urls), null));
			Collections.rotate(urls, 1);
		}
		clients.forEach((client) -> client.await("ready", 1));
		return clients;
	}

	private void run(List<String> urls) {
		for (int attempt = 0; !this.closed; attempt++) {
			try {
				read(urls.get(attempt % urls.size()));
			}
			catch (IOException ex) {
				// The replica is down, so try the next one
			}

			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
		}
	}

	private void read(String url) throws IOException {
		HttpURLConnection connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
		if (this.lastEventId != null) {
			connection.setRequestProperty("Last-Event-ID", this.lastEventId);
		}
		if (connection.getResponseCode() != 200) {
			add(new Event("status " + connection.getResponseCode(), null, "null"));
			return;
		}
		try (BufferedReader reader = new BufferedReader(
				new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
			Map<String, String> fields = new HashMap<>();
			for (String line = reader.readLine(); line != null && !this.closed; line = reader.readLine()) {
				if (line.isEmpty()) {
					dispatch(fields);
					fields.clear();
				}
				else {
					String[] field = line.split(": ", 2);
					fields.put(field[0], field[field.length - 1]);
				}
			}
		}
	}

	private void dispatch(Map<String, String> fields) {
		this.lastEventId = fields.getOrDefault("id", this.lastEventId);
		if (fields.containsKey("data")) {

			add(new Event(fields.getOrDefault("event", "message"), fields.get("id"), fields.get("data")));
		}
	}

	private synchronized void add(Event event) {
		this.events.add(event);
	}

	public synchronized List<Event> events() {
		return List.copyOf(this.events);
	}

	public List<Event> events(String name) {
		return events().stream().filter((event) -> event.name().equals(name)).toList();
	}

	/**
	 * Wait for at least the given number of events with a name, and return all of them.
	 */
	public List<Event> await(String name, int count) {
		return Awaitility.await(count + " events " + name)
			.atMost(TIMEOUT)
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(10))
			.pollInSameThread()
			.until(() -> events(name), (found) -> found.size() >= count);
	}

	/**
	 * Stop watching when the next line arrives or the stream ends.
	 */
	@Override
	public void close() {
		this.closed = true;
	}

	/**
	 * A Server-Sent Event.
	 *
	 * @param name the type of the event
	 * @param id its ID, if it has one
	 * @param data its data
	 */
	public record Event(String name, @Nullable String id, String data) {

		public JsonNode json() {
			return JsonMapper.shared().readTree(this.data);
		}

		public long revision() {
			return json().get("revision").asLong();
		}

	}

}
