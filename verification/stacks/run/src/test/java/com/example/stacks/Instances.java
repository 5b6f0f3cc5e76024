package com.example.stacks;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.Launcher;
import org.awaitility.Awaitility;

import org.springframework.util.FileSystemUtils;

/**
 * Three processes of the application on one web stack.
 */
final class Instances implements AutoCloseable {

	static final int HTTP_PORT = 23080;

	static final int OWN_PORT = 23640;

	static final String SECRET = "the-secret-of-the-stacks";

	static final Duration TIMEOUT = Duration.ofMinutes(2);

	static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private static final Pattern PRIMARY = Pattern.compile("status normal, .* primary is member (\\d)");

	private final String module;

	private final boolean ownPort;

	private final List<String> options;

	private final Path folder;

	private final Map<Integer, ChildProcess> processes = new ConcurrentHashMap<>();

	/**
	 * Prepare the instances.
	 * @param module the module that has built the application
	 * @param options further options of the JVM
	 */
	Instances(String name, String module, boolean ownPort, String... options) throws IOException {
		this.module = module;
		this.ownPort = ownPort;
		this.options = new ArrayList<>(List.of(options));
		this.folder = Path.of("target", "instances", name).toAbsolutePath();
		FileSystemUtils.deleteRecursively(this.folder);
		Files.createDirectories(this.folder);
	}

	/** Add an option for the instances that start from now on. */
	void addOption(String option) {
		this.options.add(option);
	}

	void startAll() throws IOException {
		for (int id = 0; id < 3; id++) {
			start(id);
		}
		IntStream.range(0, 3).forEach(this::awaitReady);
	}

	ChildProcess start(int id) throws IOException {
		int first = this.ownPort ? OWN_PORT : HTTP_PORT;
		Launcher launcher = Launcher.java("-XX:+UseSerialGC", "-Xmx384m", "-Dserver.port=" + (HTTP_PORT + id),
				"-Dvr.transport.secret=" + SECRET, "-Dvr.storage.mode=memory",
				"-Dvr.members=localhost:%s,localhost:%s,localhost:%s".formatted(first, first + 1, first + 2));
		if (this.ownPort) {
			launcher.arguments("-Dvr.transport.port=" + (OWN_PORT + id));
		}
		launcher.arguments(this.options);
		launcher.arguments(this.module.equals("war") ? tomcat(id) : List.of("-jar", artifact("jar").toString()));
		Path log = this.folder.resolve("member-" + id + ".log");
		Files.deleteIfExists(log);
		ChildProcess process = launcher.start(log);
		this.processes.put(id, process);
		return process;
	}

	private Path artifact(String extension) {
		return Path.of("..", this.module, "target", "application." + extension).toAbsolutePath();
	}

	/**
	 * Deploy the WAR file, and return the arguments that run Tomcat's distribution.
	 */
	private List<String> tomcat(int id) throws IOException {
		Path home = Path.of("target", "tomcat", "apache-tomcat-11.0.24").toAbsolutePath();
		Path base = this.folder.resolve("tomcat-" + id);
		if (!Files.exists(base)) {
			FileSystemUtils.copyRecursively(home.resolve("conf"), base.resolve("conf"));
			Path server = base.resolve("conf/server.xml");
			Files.writeString(server, Files.readString(server).replace("8005", "-1").replace("8080", "${server.port}"));
			Files.copy(artifact("war"), Files.createDirectories(base.resolve("webapps")).resolve("ROOT.war"));
		}
		return List.of("-Dcatalina.home=" + home, "-Dcatalina.base=" + base, "-cp",
				home.resolve("bin/bootstrap.jar") + ":" + home.resolve("bin/tomcat-juli.jar"),
				"org.apache.catalina.startup.Bootstrap", "start");
	}

	void awaitReady(int id) {
		int port = (this.ownPort ? OWN_PORT : HTTP_PORT) + id;
		String path = this.ownPort ? "/vr/readiness" : "/actuator/health/readiness";
		this.processes.get(id).awaitReady(TIMEOUT, () -> send("GET", port, path).status() == 200);
	}

	int primary() {
		return PRIMARY.matcher(log(1))
			.results()
			.map((it) -> Integer.valueOf(it.group(1)))
			.reduce((a, b) -> b)
			.orElseThrow();
	}

	void kill(int id) {
		this.processes.get(id).kill();
	}

	void stop(int id) {
		this.processes.get(id).stop(TIMEOUT);
	}

	String log(int id) {
		return this.processes.get(id).readLog();
	}

	@Override
	public void close() {
		this.processes.keySet().forEach(this::kill);
	}

	static HttpRequest.Builder request(int port, String path) {
		return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(Duration.ofSeconds(20));
	}

	static Response send(String method, int port, String path) {
		return send(CLIENT, request(port, path).method(method, HttpRequest.BodyPublishers.noBody()));
	}

	static Response send(HttpClient client, HttpRequest.Builder request) {
		try {
			HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
			return new Response(response.statusCode(), response.body());
		}
		catch (IOException ex) {
			return new Response(0, ex.toString());
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	static void await(String description, Callable<Boolean> condition) {
		Awaitility.await(description).atMost(TIMEOUT).pollInterval(Duration.ofMillis(200)).until(condition);
	}

	/**
	 * A response, whose status is 0 if there was none.
	 */
	record Response(int status, String body) {
	}

}
