package dev.viewstamped.faults;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.faults.Browser.Response;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Backs up groups of processes, destroys them, and restores them. See
 * {@code CONTRIBUTING.md}.
 */
class BackupVerification {

	private static final int ENTRIES = Integer.getInteger("backup.entries", 1_000_000);

	private static final int WRITERS = 4;

	private static final int ENTRIES_PER_COMMAND = 1000;

	private static final int ENTRIES_PER_QUERY = 20_000;

	private static final int KEYS_PER_WRITER = 100_000_000;

	/** The ID of the client, which follows those of the largest group. */
	private static final int CLIENT = 5;

	private final Map<Integer, LocalProcess> processes = new ConcurrentHashMap<>();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private Path folder;

	@BeforeEach
	void createFolder(TestInfo test) throws IOException {
		this.folder = Path.of("target", "backup", test.getDisplayName().replaceAll("\\W", "")).toAbsolutePath();
		FileSystemUtils.deleteRecursively(this.folder);
		Files.createDirectories(this.folder);
	}

	@AfterEach
	void stop() {
		this.threads.shutdownNow();
		this.processes.values().forEach(LocalProcess::kill);
	}

	@Test
	void groupOfAnotherSizeServesABackupThatWasTakenUnderLoad() throws Exception {
		startGroup(3, "memory");
		start(CLIENT, 3, "--vr.mode=client");
		awaitNormal(3);
		fill(ENTRIES);
		RetryingClient.get(CLIENT, "/entries?from=0&to=1", Long.class);
		post(CLIENT, "/locks/before?lease=PT1H");
		Path file = this.folder.resolve("group.vrbackup");
		int[] acknowledged = backUpUnderLoad(file);
		post(CLIENT, "/locks/plain");
		long token = post(CLIENT, "/locks/after?lease=PT1H");
		long revision = post(CLIENT, "/entries?from=-1&to=0");
		for (int size : new int[] { 5, 1 }) {
			destroyGroup();
			long startNanos = System.nanoTime();
			startGroup(size, (size > 1) ? "durable" : "memory", "--vr.restore.from=" + file);
			await("the group acknowledges a command", () -> send(0, "/entries?from=-2&to=-1").status() == 200);
			Duration time = Duration.ofNanos(System.nanoTime() - startNanos);
			System.out.printf("A group of %d serves %.1f s after its processes were started%n", size,
					time.toMillis() / 1e3);
			awaitNormal(size);
			for (int id = 0; id < size; id++) {
				assertHas(id, 0, ENTRIES);
				for (int writer = 0; writer < WRITERS; writer++) {
					assertHas(id, firstKey(writer), firstKey(writer) + acknowledged[writer]);
				}
				assertThat(count(id, -1, 0)).as("entries from after the backup").isZero();
			}
			for (String lock : List.of("before", "plain", "after")) {
				await("the client is told that it lost '" + lock + "'",
						() -> RetryingClient.get(CLIENT, "/locks/" + lock + "/lost", Boolean.class));
			}
			long nextToken = post(0, "/locks/after");
			assertThat(nextToken).as("fencing token").isGreaterThan(token);
			token = nextToken;
			await("the client reaches the new group", () -> send(CLIENT, "/entries?from=-2&to=-1").status() == 200);
			long nextRevision = post(CLIENT, "/entries?from=-1&to=0");
			assertThat(nextRevision).as("revision").isGreaterThan(revision);
			revision = nextRevision;
		}
	}

	/**
	 * Take a backup while writers run, none of whose commands may fail.
	 * @return how many commands of each writer were acknowledged before the backup began
	 */
	private int[] backUpUnderLoad(Path file) throws Exception {
		AtomicBoolean running = new AtomicBoolean(true);
		AtomicIntegerArray written = new AtomicIntegerArray(WRITERS);
		List<Future<?>> writers = IntStream.range(0, WRITERS)
			.<Future<?>>mapToObj((writer) -> this.threads.submit(() -> {
				while (running.get()) {
					int key = firstKey(writer) + written.get(writer);
					post(writer % 3, "/entries?from=%d&to=%d".formatted(key, key + 1));
					written.incrementAndGet(writer);
				}
			}))
			.toList();
		await("the writers are running", () -> written.get(0) >= 200 || writers.stream().anyMatch(Future::isDone));
		int[] acknowledged = IntStream.range(0, WRITERS).map(written::get).toArray();
		long startNanos = System.nanoTime();
		assertThat(backUp(1, "", file)).isEqualTo(200);
		int during = IntStream.range(0, WRITERS).map((writer) -> written.get(writer) - acknowledged[writer]).sum();
		System.out.printf("%d entries: the backup has %d bytes and took %d ms, in which %d commands succeeded%n",
				ENTRIES, Files.size(file), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos), during);
		running.set(false);
		for (Future<?> writer : writers) {
			writer.get();
		}
		return acknowledged;
	}

	private static int firstKey(int writer) {
		return (writer + 1) * KEYS_PER_WRITER;
	}

	@Test
	void wrongFileAtOneFounderFormsNoGroup() throws Exception {
		startGroup(1, "memory");
		awaitNormal(1);
		Path earlier = this.folder.resolve("earlier.vrbackup");
		Path right = this.folder.resolve("right.vrbackup");
		assertThat(backUp(0, "", earlier)).isEqualTo(200);
		fill(ENTRIES_PER_QUERY);
		assertThat(backUp(0, "", right)).isEqualTo(200);
		destroyGroup();
		Path third = this.folder.resolve("third.vrbackup");
		for (int id = 0; id < 3; id++) {
			start(id, 3, "--vr.storage.mode=durable", "--vr.restore.from=" + ((id == 2) ? third : right));
		}
		awaitRefusal("Member 2 cannot use its backup", "The file does not exist");
		byte[] bytes = Files.readAllBytes(right);
		Files.write(third, Arrays.copyOf(bytes, bytes.length / 2));
		awaitRefusal("Member 2 cannot use its backup",
				"it has %d of %d bytes".formatted(bytes.length / 2, bytes.length));
		bytes[bytes.length / 2] ^= 1;
		Files.write(third, bytes);
		awaitRefusal("Member 2 cannot use its backup", "The backup is damaged");
		Files.copy(earlier, third, StandardCopyOption.REPLACE_EXISTING);
		awaitRefusal("The backups differ", "member 2 has op");
		Files.copy(right, third, StandardCopyOption.REPLACE_EXISTING);
		awaitNormal(3);
		assertHas(2, 0, ENTRIES_PER_QUERY);
	}

	private void awaitRefusal(String... phrases) throws Exception {
		for (int id = 0; id < 3; id++) {
			int member = id;
			await("member " + id + " reports " + List.of(phrases), () -> {
				JsonNode replica = GroupDriver.describe(member, "");
				assertThat(replica.path("status").asString("recovering")).isEqualTo("recovering");
				return Stream.of(phrases).allMatch(replica.at("/condition/message").asString("")::contains);
			});
		}
		System.out.println(GroupDriver.describe(0, "").path("condition"));
	}

	@ParameterizedTest(name = "lostMajority_{0}")
	@ValueSource(strings = { "memory", "durable" })
	void lostMajorityIsRestoredFromOneSurvivor(String storage) throws Exception {
		startGroup(3, storage);
		awaitNormal(3);
		fill(ENTRIES_PER_QUERY);
		long revision = post(2, "/entries?from=-1&to=0");
		assertHas(2, -1, ENTRIES_PER_QUERY);
		destroy(0);
		destroy(1);
		start(0, 3, "--vr.storage.mode=" + storage);
		start(1, 3, "--vr.storage.mode=" + storage);
		await("the survivor reports the loss",
				() -> GroupDriver.describe(2, "").at("/condition/code").asString("").equals("state-lost"));
		Path file = this.folder.resolve("survivor.vrbackup");
		assertThat(backUp(2, "", this.folder.resolve("refusal.json"))).as("status without a quorum").isEqualTo(503);
		assertThat(backUp(2, "?consistency=stale", file)).isEqualTo(200);
		destroyGroup();
		startGroup(3, storage, "--vr.restore.from=" + file);
		awaitNormal(3);
		assertThat(post(0, "/entries?from=-2&to=-1")).as("revision").isGreaterThan(revision);
		// Members that find a group or have a directory ignore the property
		for (int id : storage.equals("durable") ? List.of(0, 1, 2) : List.of(0)) {
			Objects.requireNonNull(this.processes.remove(id)).kill();
		}
		for (int id = 0; id < 3; id++) {
			if (!this.processes.containsKey(id)) {
				start(id, 3, "--vr.storage.mode=" + storage, "--vr.restore.from=" + file);
			}
		}
		awaitNormal(3);
		for (int id = 0; id < 3; id++) {
			assertHas(id, -2, ENTRIES_PER_QUERY);
		}
	}

	private void startGroup(int size, String storage, String... arguments) throws IOException {
		for (int id = 0; id < size; id++) {
			start(id, size, Stream.concat(Stream.of("--vr.storage.mode=" + storage), Stream.of(arguments))
				.toArray(String[]::new));
		}
	}

	private void start(int id, int size, String... arguments) throws IOException {
		List<String> all = new ArrayList<>(List.of(arguments));
		all.add(IntStream.range(0, size)
			.mapToObj((member) -> LocalGroup.uri(member, "").getAuthority())
			.collect(Collectors.joining(",", "--vr.members=", "")));
		all.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + LocalGroup.uri(id, "").getPort(),
				"--vr.storage.directory=" + directory(id), "--management.endpoints.web.exposure.include=vr",
				"--management.endpoint.vr.access=unrestricted"));
		this.processes.put(id, new LocalProcess(RegisterApplication.PROGRAM, "process-" + id, "127.0.0.1",
				this.folder.resolve("process-" + id + ".log"), all));
	}

	private Path directory(int id) {
		return this.folder.resolve("data-" + id);
	}

	private void destroyGroup() throws IOException {
		for (int id = 0; id < CLIENT; id++) {
			destroy(id);
		}
	}

	private void destroy(int id) throws IOException {
		LocalProcess process = this.processes.remove(id);
		if (process != null) {
			process.kill();
		}
		FileSystemUtils.deleteRecursively(directory(id));
	}

	private void awaitNormal(int size) throws Exception {
		await("all " + size + " members are normal", () -> IntStream.range(0, size)
			.allMatch((id) -> GroupDriver.describe(id, "").path("status").asString("").equals("normal")));
	}

	private void await(String what, Callable<Boolean> condition) {
		Awaitility.await(what).atMost(GroupDriver.TIMEOUT).pollInSameThread().until(() -> {
			this.processes.values().forEach(LocalProcess::checkAlive);
			return condition.call();
		});
	}

	private void fill(int entries) {
		for (int from = 0; from < entries; from += ENTRIES_PER_COMMAND) {
			String path = "/entries?from=%d&to=%d".formatted(from, Math.min(entries, from + ENTRIES_PER_COMMAND));
			assertThat(QuotaVerification.retry(() -> send(0, path)).status()).isEqualTo(200);
		}
	}

	private static int backUp(int id, String query, Path file) throws IOException, InterruptedException {
		HttpRequest request = HttpRequest.newBuilder(LocalGroup.uri(id, "/actuator/vr/backup" + query))
			.POST(HttpRequest.BodyPublishers.noBody())
			.build();
		return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofFile(file)).statusCode();
	}

	private static void assertHas(int id, int from, int to) {
		for (int first = from; first < to; first += ENTRIES_PER_QUERY) {
			int end = Math.min(to, first + ENTRIES_PER_QUERY);
			assertThat(count(id, first, end)).as("entries %d to %d at member %d", first, end, id)
				.isEqualTo(end - first);
		}
	}

	private static long count(int id, int from, int to) {
		return RetryingClient.get(id, "/entries?from=%d&to=%d".formatted(from, to), Long.class);
	}

	private static Response send(int id, String path) {
		return new Browser().send(id, "POST", path, "");
	}

	/**
	 * Send a request once, and return the number in its response.
	 */
	private static long post(int id, String path) {
		Response response = send(id, path);
		assertThat(response.status()).as("status of %s at process %d (%s)", path, id, response.body()).isEqualTo(200);
		return Long.parseLong(response.body());
	}

}
