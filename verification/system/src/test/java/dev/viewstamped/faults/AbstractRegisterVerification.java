package dev.viewstamped.faults;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import dev.viewstamped.faults.harness.RetryingClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Base class for tests that start, kill and replace processes of the
 * {@link RegisterApplication}. A process's ID determines its port and its directory.
 */
abstract class AbstractRegisterVerification {

	static final int ENTRIES_PER_COMMAND = 1000;

	static final int ENTRIES_PER_QUERY = 20_000;

	final Map<Integer, ChildProcess> processes = new ConcurrentHashMap<>();

	final ExecutorService threads = Executors.newCachedThreadPool();

	Path folder;

	@BeforeEach
	void createFolder(TestInfo test) throws IOException {
		this.folder = Path.of("target", logDirectory(), test.getDisplayName().replaceAll("\\W", "")).toAbsolutePath();
		FileSystemUtils.deleteRecursively(this.folder);
		Files.createDirectories(this.folder);
	}

	@AfterEach
	void stop() {
		this.threads.shutdownNow();
		this.processes.values().forEach(ChildProcess::kill);
	}

	void startGroup(int size, String storage, String... arguments) throws IOException {
		for (int id = 0; id < size; id++) {
			start(id, size, Stream.concat(Stream.of("--vr.storage.mode=" + storage), Stream.of(arguments))
				.toArray(String[]::new));
		}
	}

	void start(int id, int size, String... arguments) throws IOException {
		List<String> all = new ArrayList<>(List.of(arguments));
		all.add("--vr.members=" + String.join(",", addresses(IntStream.range(0, size))));
		start(StarterPrograms.of(RegisterApplication.class, "1g"), id, all);
	}

	static List<String> addresses(IntStream ids) {
		return ids.mapToObj((id) -> LocalGroup.uri(id, "").getAuthority()).toList();
	}

	void start(Program program, int id, List<String> arguments) throws IOException {
		List<String> all = new ArrayList<>(arguments);
		all.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + LocalGroup.uri(id, "").getPort(),
				"--management.endpoints.web.exposure.include=health,vr"));
		if (all.contains("--vr.storage.mode=durable")) {
			all.add("--vr.storage.directory=" + directory(id));
		}
		if (all.stream().noneMatch((argument) -> argument.startsWith("--management.endpoint.vr.access="))) {
			all.add("--management.endpoint.vr.access=unrestricted");
		}
		this.processes.put(id, program.start("127.0.0.1", this.folder.resolve("process-" + id + ".log"), all));
	}

	ChildProcess process(int id) {
		return Objects.requireNonNull(this.processes.get(id));
	}

	Path directory(int id) {
		return this.folder.resolve("data-" + id);
	}

	void kill(int id) {
		ChildProcess process = this.processes.remove(id);
		if (process != null) {
			process.kill();
		}
	}

	void destroy(int id) throws IOException {
		kill(id);
		FileSystemUtils.deleteRecursively(directory(id));
	}

	void awaitNormal(int size) throws Exception {
		await("all " + size + " members are normal", () -> IntStream.range(0, size)
			.allMatch((id) -> GroupDriver.describe(id, "").path("status").asString("").equals("normal")));
	}

	void await(String what, Callable<Boolean> condition) {
		Awaitility.await(what).atMost(GroupDriver.TIMEOUT).pollInSameThread().until(() -> {
			this.processes.values().forEach(ChildProcess::checkAlive);
			return condition.call();
		});
	}

	/**
	 * Wait for the primary of a group of three.
	 */
	int primary() {
		int[] id = new int[1];
		await("there is a primary", () -> GroupDriver.isPrimary(++id[0] % LocalGroup.MEMBERS));
		return id[0] % LocalGroup.MEMBERS;
	}

	void fill(int entries) {
		for (int from = 0; from < entries; from += ENTRIES_PER_COMMAND) {
			String path = "/entries?from=%d&to=%d".formatted(from, Math.min(entries, from + ENTRIES_PER_COMMAND));
			assertThat(QuotaVerification.retry(() -> send(0, path)).status()).isEqualTo(200);
		}
	}

	static int backUp(int id, String query, Path file) throws IOException, InterruptedException {
		HttpRequest request = HttpRequest.newBuilder(LocalGroup.uri(id, "/actuator/vr/backup" + query))
			.POST(HttpRequest.BodyPublishers.noBody())
			.build();
		return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofFile(file)).statusCode();
	}

	static void assertHas(int id, int from, int to) {
		for (int first = from; first < to; first += ENTRIES_PER_QUERY) {
			int end = Math.min(to, first + ENTRIES_PER_QUERY);
			assertThat(count(id, first, end)).as("entries %d to %d at member %d", first, end, id)
				.isEqualTo(end - first);
		}
	}

	static long count(int id, int from, int to) {
		return RetryingClient.get(id, "/entries?from=%d&to=%d".formatted(from, to), Long.class);
	}

	static Response send(int id, String path) {
		return new Browser().send(id, "POST", path, "");
	}

	/**
	 * Send a request once, and return the number in its response.
	 */
	static long post(int id, String path) {
		Response response = send(id, path);
		assertThat(response.status()).as("status of %s at process %d (%s)", path, id, response.body()).isEqualTo(200);
		return Long.parseLong(response.body());
	}

	/**
	 * Return the name of the Maven profile, which is also that of the folder for the
	 * logs.
	 */
	abstract String logDirectory();

}
