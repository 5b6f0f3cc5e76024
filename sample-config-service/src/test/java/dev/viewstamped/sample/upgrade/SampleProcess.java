package dev.viewstamped.sample.upgrade;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * A process of the sample, as an operator and a load balancer see it.
 */
final class SampleProcess {

	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	/** Longer than {@code vr.drain.timeout} plus Spring's grace period for requests. */
	private static final long GRACE_SECONDS = 60;

	private static final HttpClient HTTP = HttpClient.newBuilder()
		.version(HttpClient.Version.HTTP_1_1)
		.connectTimeout(TIMEOUT)
		.build();

	private final SampleJar jar;

	private final String url;

	private final Path log;

	private final Process process;

	private volatile boolean ready;

	SampleProcess(SampleJar jar, int port, Path log, List<String> arguments) throws IOException {
		this.jar = jar;
		this.url = "http://localhost:" + port;
		this.log = log;
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx384m",
						"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-jar", jar.path().toString(),
						"--server.port=" + port, "--management.endpoint.vr.access=unrestricted"));
		command.addAll(arguments);
		this.process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
	}

	String url() {
		return this.url;
	}

	String address() {
		return URI.create(this.url).getAuthority();
	}

	/**
	 * Probe whether the process is ready.
	 */
	void probe() {
		this.ready = this.process.isAlive() && !get("/actuator/health/readiness").isMissingNode();
	}

	/**
	 * Return whether the process was ready at the last probe.
	 */
	boolean isReady() {
		return this.ready;
	}

	boolean isRunning() {
		return this.process.isAlive();
	}

	/**
	 * Return the response of {@code /actuator/vr}.
	 */
	JsonNode node() {
		return get("/actuator/vr");
	}

	/**
	 * Fetch a JSON document.
	 * @return the document, or a missing node if there is no response or an error
	 * response
	 */
	private JsonNode get(String path) {
		try {
			HttpResponse<String> response = HTTP.send(
					HttpRequest.newBuilder(URI.create(this.url + path)).timeout(TIMEOUT).build(),
					BodyHandlers.ofString());
			return (response.statusCode() == 200) ? JsonMapper.shared().readTree(response.body())
					: MissingNode.getInstance();
		}
		catch (IOException ex) {
			// The process is starting or stopping
			return MissingNode.getInstance();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return MissingNode.getInstance();
		}
	}

	/**
	 * Return the log output of the process.
	 */
	String output() throws IOException {
		return Files.readString(this.log);
	}

	/**
	 * Send SIGTERM, as every rolling update does, and wait for the process to exit.
	 */
	void stop() throws InterruptedException {
		this.process.destroy();
		if (!this.process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS)) {
			throw new IllegalStateException(this + " did not stop");
		}
	}

	/**
	 * Send SIGKILL.
	 */
	void kill() {
		this.process.destroyForcibly();
		this.process.onExit().join();
	}

	@Override
	public String toString() {
		return this.url + " (" + this.jar + ", log " + this.log + ")";
	}

}
