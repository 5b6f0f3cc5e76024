package dev.viewstamped.sample.comparison;

import java.io.IOException;
import java.net.HttpURLConnection;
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
import java.util.UUID;
import java.util.stream.Collectors;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.Launcher;
import org.awaitility.Awaitility;

import org.springframework.http.HttpHeaders;
import org.springframework.web.util.UriUtils;

import tools.jackson.databind.json.JsonMapper;

/**
 * Three replicas of the sample, each in its own process.
 */
class SampleGroup implements AutoCloseable {

	private static final Duration PATIENCE = Duration.ofMinutes(5);

	/** The name and the password of the user who sends this class's requests. */
	private static final String OPERATOR = "operator";

	private final HttpClient client = HttpClient.newHttpClient();

	private final List<Integer> ports = new ArrayList<>();

	private final List<ChildProcess> processes = new ArrayList<>();

	/**
	 * Start the replicas.
	 * @param logs the directory for their output
	 * @param users the settings of their users, if they have any. {@link #OPERATOR} is
	 * then added
	 * @throws IOException if a process cannot be started
	 */
	SampleGroup(Path logs, String... users) throws IOException {
		List<String> security = new ArrayList<>(List.of(users));
		if (users.length > 0) {
			security.addAll(List.of("--config.security.users.operator.password={noop}" + OPERATOR,
					"--config.security.users.operator.roles=operator:*", "--vr.transport.secret=" + UUID.randomUUID()));
		}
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
			this.processes.add(Launcher.java("-jar", System.getProperty("sample.jar"))
				.arguments("--server.port=" + port, "--vr.members=" + members, "--vr.storage.mode=memory",
						"--vr.transport.trusted-network=true")
				.arguments(security)
				.start(logs.resolve("sample-" + port + ".log")));
		}
	}

	void awaitReady() {
		for (int id = 0; id < 3; id++) {
			awaitHealthy(this.processes.get(id), "http://localhost:" + this.ports.get(id));
		}
	}

	static void awaitHealthy(ChildProcess sample, String url) {
		sample.awaitReady(PATIENCE, () -> {
			HttpURLConnection health = (HttpURLConnection) URI.create(url + "/actuator/health")
				.toURL()
				.openConnection();
			health.setReadTimeout((int) PATIENCE.toMillis());
			return health.getResponseCode() == 200;
		});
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

	/**
	 * Return the URLs of all replicas, starting with that of the primary.
	 */
	List<String> urlsFromPrimary() {
		int primary = primary();
		return List.of(url(primary), url((primary + 1) % 3), url((primary + 2) % 3));
	}

	private int primary() {
		return JsonMapper.shared()
			.readTree(send(request("/actuator/vr").build()).body())
			.at("/primary/memberId")
			.asInt();
	}

	void killPrimary() {
		this.processes.get(primary()).kill();
	}

	void delete(String path) {
		Awaitility.await(path).atMost(PATIENCE).until(() -> send(request(path).DELETE().build()).statusCode() == 204);
	}

	/**
	 * Start a request to the first replica that is running.
	 */
	private HttpRequest.Builder request(String path) {
		int member = this.processes.get(0).isAlive() ? 0 : 1;
		return HttpRequest.newBuilder(URI.create("http://localhost:" + this.ports.get(member) + path))
			.header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(OPERATOR, OPERATOR, null));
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
		HttpRequest request = request(path).header("Content-Type", "application/json")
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
		ChildProcess.killTogether(this.processes.subList(1, 3));
	}

	@Override
	public void close() {
		ChildProcess.killTogether(this.processes);
	}

}
