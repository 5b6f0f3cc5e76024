package com.example.jdks;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.FreePorts;
import dev.viewstamped.Launcher;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Moves three durable replicas from JDK 17 to JDK 25 and back, one process at a time.
 * After each step, every process must read every entry and every remembered result. The
 * timer and the event of each JDK are delivered by the other one.
 */
class JdkChangeVerification {

	private static final int REPLICAS = 3;

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private static final Path DIRECTORY = Path.of("target/jdks");

	private final HttpClient http = HttpClient.newHttpClient();

	private final Map<Integer, ChildProcess> processes = new HashMap<>();

	/** The op-number at which each entry was written. */
	private final Map<String, String> written = new LinkedHashMap<>();

	private int firstPort;

	@AfterEach
	void stop() {
		this.processes.values().forEach(ChildProcess::kill);
	}

	@Test
	void valuesStayReadable() throws Exception {
		FileSystemUtils.deleteRecursively(DIRECTORY);
		Files.createDirectories(DIRECTORY);
		this.firstPort = FreePorts.find(28000, REPLICAS);
		for (int replica = 0; replica < REPLICAS; replica++) {
			start(replica, 17);
		}
		awaitReady();
		writeAndRead();

		assertThat(call("POST", 0, "/messages")).isEqualTo("17");
		moveTo(25);
		awaitReceived("[event of 17, timer of 17]");

		assertThat(call("POST", 0, "/messages")).isEqualTo("25");
		moveTo(17);
		awaitReceived("[event of 17, event of 25, timer of 17, timer of 25]");
	}

	private void moveTo(int jdk) throws Exception {
		for (int replica = 0; replica < REPLICAS; replica++) {
			Objects.requireNonNull(this.processes.get(replica)).stop();
			start(replica, jdk);
			awaitReady();
			writeAndRead();
		}
	}

	private void writeAndRead() throws Exception {
		for (int replica = 0; replica < REPLICAS; replica++) {
			String path = "/entries/" + this.written.size();
			this.written.put(path, call("POST", replica, path));
		}
		for (int replica = 0; replica < REPLICAS; replica++) {
			for (Map.Entry<String, String> entry : this.written.entrySet()) {
				assertThat(call("GET", replica, entry.getKey())).isEqualTo(entry.getValue());
				assertThat(call("POST", replica, entry.getKey())).as("The result of a retry")
					.isEqualTo(entry.getValue());
			}
		}
	}

	private void start(int replica, int jdk) throws IOException {
		List<String> members = IntStream.range(0, REPLICAS)
			.mapToObj((i) -> "localhost:" + (this.firstPort + i))
			.toList();
		this.processes.put(replica,
				Launcher.java(jdk, "-Xmx256m")
					.mainClass(ValuesApplication.class.getName())
					.arguments("--server.port=" + (this.firstPort + replica), "--vr.member-id=" + replica,
							"--vr.members=" + String.join(",", members), "--vr.timing.request-timeout=30s",
							"--vr.storage.directory=" + DIRECTORY.resolve("data-" + replica))
					.start(DIRECTORY.resolve("replica-%s.log".formatted(replica))));
	}

	private void awaitReady() {
		this.processes.forEach((replica, process) -> await().atMost(PATIENCE)
			.ignoreExceptionsInstanceOf(IOException.class)
			.failFast(process::checkAlive)
			.until(() -> send("GET", replica, "/messages").statusCode() == 200));
	}

	private void awaitReceived(String messages) {
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(call("GET", 0, "/messages")).isEqualTo(messages));
	}

	private String call(String method, int replica, String path) throws IOException, InterruptedException {
		HttpResponse<String> response = send(method, replica, path);
		assertThat(response.statusCode()).as("%s %s at replica %s: %s", method, path, replica, response.body())
			.isEqualTo(200);
		return response.body();
	}

	private HttpResponse<String> send(String method, int replica, String path)
			throws IOException, InterruptedException {
		return this.http
			.send(HttpRequest.newBuilder(URI.create("http://localhost:" + (this.firstPort + replica) + path))
				.method(method, BodyPublishers.noBody())
				.timeout(PATIENCE)
				.build(), BodyHandlers.ofString());
	}

}
