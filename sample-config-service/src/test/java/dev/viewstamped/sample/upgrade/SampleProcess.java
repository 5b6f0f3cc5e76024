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
 * A process of the sample, as its operator and a load balancer see it.
 */
final class SampleProcess {

	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	/** Longer than {@code vr.drain.timeout}, and what Spring gives to requests. */
	private static final long GRACE_SECONDS = 60;

	/** Longer than a probe that was under way and a request take. */
	private static final long WITHDRAWAL_MILLIS = 500;

	private static final HttpClient HTTP = HttpClient.newBuilder()
		.version(HttpClient.Version.HTTP_1_1)
		.connectTimeout(TIMEOUT)
		.build();

	private final SampleJar jar;

	private final String url;

	private final Path log;

	private final Process process;

	private volatile boolean ready;

	private volatile boolean withdrawn;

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

	SampleJar jar() {
		return this.jar;
	}

	/**
	 * Ask whether it takes requests.
	 */
	void probe() {
		this.ready = !this.withdrawn && this.process.isAlive() && !get("/actuator/health/readiness").isMissingNode();
	}

	/**
	 * Whether it took requests when it was asked last.
	 */
	boolean isReady() {
		return this.ready;
	}

	boolean isRunning() {
		return this.process.isAlive();
	}

	/**
	 * What {@code /actuator/vr} shows.
	 */
	JsonNode node() {
		return get("/actuator/vr");
	}

	/**
	 * Get a document.
	 * @return a missing node if there is no answer, or one that tells of a problem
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
			// It starts or stops
			return MissingNode.getInstance();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return MissingNode.getInstance();
		}
	}

	/**
	 * What it has written.
	 */
	String output() throws IOException {
		return Files.readString(this.log);
	}

	/**
	 * Send it no more requests, and wait until those on their way have arrived.
	 */
	void withdraw() throws InterruptedException {
		this.withdrawn = true;
		this.ready = false;
		TimeUnit.MILLISECONDS.sleep(WITHDRAWAL_MILLIS);
	}

	/**
	 * SIGTERM, as each update of a deployment begins.
	 */
	void stop() throws InterruptedException {
		this.process.destroy();
		if (!this.process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS)) {
			throw new IllegalStateException(this + " did not stop");
		}
	}

	/**
	 * SIGKILL.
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
