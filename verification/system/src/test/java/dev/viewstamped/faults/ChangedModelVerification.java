package dev.viewstamped.faults;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

import dev.viewstamped.ChildProcess;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Deploys the {@link MemberReleases} to one durable instance and to three, and rolls each
 * of them back. See {@code verification/README.md}.
 */
class ChangedModelVerification {

	static final int ENTRIES = 20_000;

	private final Program program = new Program(MemberReleases.class, List.of("-Xmx256m"));

	private final Map<Integer, ChildProcess> processes = new HashMap<>();

	private Path folder = Path.of("target");

	private int size;

	@AfterEach
	void stop() {
		this.processes.values().forEach(ChildProcess::kill);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void changesAreReportedAndLoseNothing(int instances) throws Exception {
		this.size = instances;
		this.folder = Path.of("target", "changed-model-" + instances).toAbsolutePath();
		FileSystemUtils.deleteRecursively(this.folder);
		Files.createDirectories(this.folder);
		for (int id = 0; id < instances; id++) {
			start(id, "first");
		}
		IntStream.range(0, instances).forEach((id) -> awaitHealth(id, 200, "UP"));
		for (int from = 0; from < ENTRIES; from += 500) {
			assertThat(get(0, "/add?count=500&from=" + from).status()).isEqualTo(200);
		}
		changeKeyType();
		changeAndRollBack("index", "give the index a new name");
		changeAndRollBack("property", "@JsonAlias");
		followRecipe();
	}

	/** The rollout ends at its first instance, which never becomes ready. */
	private void changeKeyType() throws IOException {
		String message = "declares its keys as UUID, but they were stored as String";
		start(0, "key");
		awaitHealth(0, 503, message);
		assertThat(log(0, "key")).content().contains(message);
		assertThat(new Browser().get(0, "/intact").body()).contains("rejected");
		if (this.size == 1) {
			assertThat(new Browser().get(0, "/add?count=1&from=0").body()).contains("rejected");
		}
		else {
			for (long endNanos = System.nanoTime() + Duration.ofSeconds(5).toNanos(); System.nanoTime() < endNanos;) {
				assertThat(get(1, "/add?count=1&from=0").status()).isEqualTo(200);
				assertThat(GroupDriver.isPrimary(0)).isFalse();
			}
		}
		start(0, "first");
		assertIntact();
	}

	private void changeAndRollBack(String release, String message) throws IOException {
		for (int id = 0; id < this.size; id++) {
			start(id, release);
			awaitHealth(id, 200, message);
			assertThat(log(id, release)).content().contains(message);
		}
		assertThat(get(0, "/add?count=1&from=" + ENTRIES).status()).isEqualTo(200);
		rollOut("first");
	}

	private void followRecipe() throws Exception {
		rollOut("recipe");
		await(() -> assertThat(log(0, "recipe")).content()
			.contains("'to-uuid' of 'members' waits for level 1", "/actuator/vr/upgrade"));
		await(() -> assertThat(GroupDriver.describe(0, "/migrations").at("/migrations/0/waitingFor").asString(""))
			.contains("level 1, which waits for", "min to pass", "POST /actuator/vr/upgrade"));
		assertThat(get(0, "/add?from=0").status()).isEqualTo(200);
		HttpClient http = HttpClient.newHttpClient();
		HttpRequest upgrade = HttpRequest.newBuilder(LocalGroup.uri(0, "/actuator/vr/upgrade"))
			.POST(HttpRequest.BodyPublishers.noBody())
			.build();
		await(() -> assertThat(http.send(upgrade, HttpResponse.BodyHandlers.discarding()).statusCode())
			.isLessThan(300));
		assertThat(get(0, "/add?from=" + (ENTRIES - 1)).status()).isEqualTo(200);
		assertIntact();
		await(() -> assertThat(GroupDriver.describe(0, "/migrations").at("/migrations/0/state").asString(""))
			.isEqualTo("completed"));
		assertIntact();
		assertThat(get(0, "/actuator/vr/maps/members").body()).contains("\"entries\":[]");
	}

	private void rollOut(String release) throws IOException {
		for (int id = 0; id < this.size; id++) {
			start(id, release);
			awaitHealth(id, 200, "UP");
		}
		assertIntact();
	}

	private void assertIntact() {
		for (int id = 0; id < this.size; id++) {
			awaitHealth(id, 200, "UP");
			assertThat(get(id, "/intact").body()).isEqualTo(String.valueOf(ENTRIES));
		}
	}

	private void start(int id, String release) throws IOException {
		Optional.ofNullable(this.processes.get(id)).ifPresent(ChildProcess::kill);
		List<String> arguments = new ArrayList<>(List.of("--spring.profiles.active=" + release,
				"--vr.application.release=" + (release.equals("first") ? "1.0" : "2.0"),
				"--vr.application.level=" + (release.equals("recipe") ? 1 : 0),
				"--vr.storage.directory=" + this.folder.resolve("data-" + id), "--server.address=127.0.0.1",
				"--server.port=" + LocalGroup.uri(id, "").getPort(),
				"--management.endpoints.web.exposure.include=health,vr",
				"--management.endpoint.health.show-details=always", "--management.endpoint.vr.access=unrestricted"));
		if (this.size > 1) {
			arguments.addAll(List.of("--vr.members=" + LocalGroup.members(), "--vr.member-id=" + id));
		}
		this.processes.put(id, this.program.start("127.0.0.1", log(id, release), arguments));
	}

	private Path log(int id, String release) {
		return this.folder.resolve(release + "-" + id + ".log");
	}

	private void awaitHealth(int id, int readiness, String text) {
		await(() -> {
			assertThat(new Browser().get(id, "/actuator/health/vr").body()).contains(text);
			assertThat(new Browser().get(id, "/actuator/health/readiness").status()).isEqualTo(readiness);
		});
	}

	private void await(ThrowingRunnable assertion) {
		Awaitility.await()
			.atMost(GroupDriver.TIMEOUT)
			.failFast(() -> this.processes.values().forEach(ChildProcess::checkAlive))
			.untilAsserted(assertion);
	}

	private static Browser.Response get(int id, String path) {
		return QuotaVerification.retry(() -> new Browser().get(id, path));
	}

}
