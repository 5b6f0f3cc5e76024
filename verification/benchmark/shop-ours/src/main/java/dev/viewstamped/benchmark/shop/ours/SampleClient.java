package dev.viewstamped.benchmark.shop.ours;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.benchmark.Program;
import dev.viewstamped.benchmark.Settings;

/**
 * Reads from the sample configuration service, which it starts at the first call, with
 * three embedded replicas.
 */
final class SampleClient {

	private static final int PORT = Settings.port(20);

	private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final Set<Integer> imported = new HashSet<>();

	boolean read(String format, int keys) throws IOException, InterruptedException {
		prepare(keys);
		String path = format.equals("json") ? "/config-server/keys%s/default" : "/config-server/keys%s-default.yml";
		return send(request(path.formatted(keys))).contains("value-" + (keys - 1));
	}

	private void prepare(int keys) throws IOException, InterruptedException {
		if (this.imported.isEmpty()) {
			Program.start(ProcessHandle.current().info().command().orElseThrow(), "-Xmx1g", "-jar",
					System.getProperty("bench.sample"), "--server.port=" + PORT, "--vr.embedded.replicas=3",
					"--vr.storage.mode=memory");
			awaitStart();
		}
		if (this.imported.add(keys)) {
			String file = IntStream.range(0, keys)
				.mapToObj((i) -> "part%s.key%s=value-%2$s\n".formatted(i / 50, i))
				.collect(Collectors.joining());
			send(request("/api/v1/import/keys%s/default?format=properties".formatted(keys))
				.header("Content-Type", "text/plain")
				.POST(HttpRequest.BodyPublishers.ofString(file)));
		}
	}

	private void awaitStart() throws IOException, InterruptedException {
		for (int attempt = 0;; attempt++) {
			try {
				send(request("/actuator/health/readiness"));
				return;
			}
			catch (IOException ex) {
				if (attempt == 120) {
					throw ex;
				}
				Thread.sleep(1000);
			}
		}
	}

	private static HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(URI.create("http://localhost:" + PORT + path));
	}

	private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
		HttpResponse<String> response = this.http.send(request.build(), HttpResponse.BodyHandlers.ofString());
		if (response.statusCode() >= 300) {
			throw new IOException(response + ": " + response.body());
		}
		return response.body();
	}

}
