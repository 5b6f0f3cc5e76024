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
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.Launcher;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * A process of the sample, as an operator and a load balancer see it.
 */
final class SampleProcess {

	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	private static final HttpClient HTTP = HttpClient.newBuilder()
		.version(HttpClient.Version.HTTP_1_1)
		.connectTimeout(TIMEOUT)
		.build();

	private final SampleJar jar;

	private final String url;

	private final ChildProcess process;

	private volatile boolean ready;

	SampleProcess(SampleJar jar, int port, Path log, List<String> arguments) throws IOException {
		this.jar = jar;
		this.url = "http://localhost:" + port;
		Files.deleteIfExists(log);
		this.process = Launcher.java("-Xmx384m", "-XX:+UseSerialGC", "-jar", jar.path().toString())
			.arguments("--server.port=" + port, "--management.endpoint.vr.access=unrestricted",
					"--vr.transport.trusted-network=true", "--vr.bootstrap-date=" + LocalDate.now(ZoneOffset.UTC))
			.arguments(arguments)
			.start(log);
	}

	ChildProcess process() {
		return this.process;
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

	@Override
	public String toString() {
		return this.url + " (" + this.jar + ", " + this.process + ")";
	}

}
