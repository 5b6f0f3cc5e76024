package dev.viewstamped.sample.config.watch;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.sample.config.Http;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A watcher that has stopped reading, and whose socket is full.
 */
public class StalledWatcher implements AutoCloseable {

	private static final int KEYS = 50;

	/** Events of about 110 KB that together exceed the 4 MB of a Linux send buffer. */
	private static final int MIN_CHANGES = 48;

	private final Socket socket = new Socket();

	private final List<Long> revisions = new ArrayList<>();

	/**
	 * Open a stream, and write to an application of its own until the replica reports
	 * that the stream is stalled.
	 */
	public StalledWatcher(String baseUrl) throws IOException {
		Http http = new Http(baseUrl);
		String application = "bulk-" + UUID.randomUUID();
		long after = Long
			.parseLong(Http.requiredHeader(http.put("/api/v1/configs/" + application + "/other/a", ""), "VR-Op"));
		URI uri = URI.create(baseUrl);
		this.socket.setReceiveBufferSize(1024);
		this.socket.setSoTimeout(120_000);
		this.socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()));
		// With HTTP/1.0, the body is not chunked
		this.socket.getOutputStream()
			.write("GET /api/v1/watch?application=%s&after=%d HTTP/1.0\r\nHost: %s\r\n\r\n"
				.formatted(application, after, uri.getAuthority())
				.getBytes(StandardCharsets.UTF_8));
		// These names are long in JSON, so that short commands make large events
		String body = JsonMapper.shared()
			.writeValueAsString(Map.of("changes",
					IntStream.range(0, KEYS)
						.mapToObj((key) -> Map.of("application", application, "profile", "語".repeat(250), "key",
								"\u0001".repeat(240) + key, "value", ""))
						.toList()));
		// A stream that is merely busy is not stalled several times in a row
		for (int stalled = 0; stalled < 3
				|| this.revisions.size() < MIN_CHANGES; stalled = (countStalled(http) > 0) ? stalled + 1 : 0) {
			assertThat(this.revisions).as("changes without a stall").hasSizeLessThan(300);
			HttpResponse<String> response = http.send("POST", "/api/v1/changes", body);
			assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
			this.revisions.add(Long.valueOf(Http.requiredHeader(response, "VR-Op")));
		}
	}

	/**
	 * Return the number of streams that an instance reports as stalled.
	 */
	public static int countStalled(Http http) {
		return Http.json(http.get("/actuator/metrics/config.watch.stalled")).at("/measurements/0/value").asInt();
	}

	/**
	 * Read again, and verify that every change arrives once and in order.
	 */
	void verifyCatchesUp() throws IOException {
		BufferedReader reader = new BufferedReader(
				new InputStreamReader(this.socket.getInputStream(), StandardCharsets.UTF_8));
		assertThat(reader.lines()
			.filter((line) -> line.startsWith("data: "))
			.skip(1)
			.limit(this.revisions.size())
			.map((line) -> JsonMapper.shared().readTree(line.substring("data: ".length())))
			.map((change) -> change.get("revision").asLong() + " with " + change.path("changes").size()))
			.containsExactlyElementsOf(this.revisions.stream().map((revision) -> revision + " with " + KEYS).toList());
	}

	@Override
	public String toString() {
		return "a watcher that has not read " + this.revisions.size() + " large changes";
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
