package dev.viewstamped.sample.comparison;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.awaitility.Awaitility;

import org.springframework.web.util.UriUtils;

import tools.jackson.databind.json.JsonMapper;

/**
 * Three replicas of the sample, each in its own process.
 */
class SampleGroup implements AutoCloseable {

	private static final Duration PATIENCE = Duration.ofMinutes(5);

	private final HttpClient client = HttpClient.newHttpClient();

	private final List<Integer> ports = new ArrayList<>();

	private final List<Process> processes = new ArrayList<>();

	SampleGroup(Path logs) throws IOException {
		List<ServerSocket> sockets = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			sockets.add(new ServerSocket(0));
			this.ports.add(sockets.get(i).getLocalPort());
		}
		for (ServerSocket socket : sockets) {
			socket.close();
		}
		String members = this.ports.stream().map((port) -> "localhost:" + port).collect(Collectors.joining(","));
		for (int port : this.ports) {
			this.processes.add(new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
					"-XX:TieredStopAtLevel=1", "-jar", System.getProperty("sample.jar"), "--server.port=" + port,
					"--vr.members=" + members)
				.redirectErrorStream(true)
				.redirectOutput(logs.resolve("sample-" + port + ".log").toFile())
				.start());
		}
	}

	void awaitReady() {
		for (int port : this.ports) {
			Awaitility.await()
				.atMost(PATIENCE)
				.ignoreExceptions()
				.until(() -> send(
						HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/actuator/health")).build())
					.statusCode() == 200);
		}
	}

	String url() {
		return url(0);
	}

	/**
	 * Return the URL of a replica that {@link #loseQuorum()} kills.
	 */
	String deadUrl() {
		return url(1);
	}

	private String url(int member) {
		return "http://localhost:" + this.ports.get(member) + "/config-server";
	}

	void write(ConfigFiles files) {
		files.sources().forEach((source, properties) -> properties.forEach((key, value) -> put(source, key, value)));
	}

	private void put(ConfigFiles.Source source, String key, String value) {
		String path = "/api/v1/configs/%s/%s/%s".formatted(encode(source.application()), encode(source.profile()),
				encode(key));
		String body = JsonMapper.shared().writeValueAsString(Map.of("value", value));
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + this.ports.get(0) + path))
			.header("Content-Type", "application/json")
			.PUT(BodyPublishers.ofString(body))
			.build();
		Awaitility.await(path).atMost(PATIENCE).until(() -> send(request).statusCode() / 100 == 2);
	}

	private static String encode(String text) {
		return UriUtils.encode(text, StandardCharsets.UTF_8);
	}

	private HttpResponse<String> send(HttpRequest request) {
		try {
			return this.client.send(request, BodyHandlers.ofString());
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Kill all replicas except the first.
	 */
	void loseQuorum() {
		this.processes.subList(1, 3).forEach(Process::destroyForcibly);
	}

	@Override
	public void close() {
		this.processes.forEach(Process::destroyForcibly);
	}

}
