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
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Deploys the {@link MemberReleases} and the {@link OrderReleases} to one durable
 * instance and to three, and rolls each of them back.
 * <p>
 * Each changed key type, index function and property must get its message, and every
 * value and timer must survive.
 */
class ChangedModelVerification {

	static final int ENTRIES = 20_000;

	private static final int TIMERS = 1500;

	private Class<?> application = MemberReleases.class;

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
		fill(instances);
		changeKeyType();
		changeIndexFunction();
		renameProperty();
		followRecipe();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void changedValuesLoseNoValueAndNoTimer(int instances) throws Exception {
		this.application = OrderReleases.class;
		fill(instances);
		assertThat(get(0, "/draft").status()).isEqualTo(200);
		deployUnreadable("type", "'price'");
		rollBackFirstInstance();
		deployUnreadable("constant", "'status'");
		if (instances == 1) {
			assertThat(get(0, "/plan?count=" + TIMERS).status()).isEqualTo(200);
			await(() -> assertThat(GroupDriver.describe(0, "/timers").path("parked").asInt(0)).isEqualTo(TIMERS));
			rollBackFirstInstance();
			assertThat(post("/actuator/vr/timers/orders.remind")).isEqualTo(200);
			await(() -> assertThat(get(0, "/reminded").body()).isEqualTo(String.valueOf(TIMERS)));
			assertIntact();
		}
		else {
			rollBackFirstInstance();
		}
		migrateBesideARename();
	}

	/** A canary that cannot read the entries leaves the commands to the old release. */
	private void deployUnreadable(String release, String property) throws IOException {
		start(0, release);
		awaitHealth(0, (this.size == 1) ? 200 : 503, property);
		assertThat(log(0, release)).content()
			.contains(property, "does not prefer this release")
			.doesNotContain("cannot be used");
		if (this.size == 1) {
			assertThat(new Browser().get(0, "/remind").status()).isEqualTo(500);
		}
		else {
			for (long endNanos = System.nanoTime() + Duration.ofSeconds(5).toNanos(); System.nanoTime() < endNanos;) {
				assertThat(GroupDriver.isPrimary(0)).isFalse();
				assertThat(get(1, "/remind").status()).isEqualTo(200);
			}
		}
	}

	private void rollBackFirstInstance() throws IOException {
		start(0, "first");
		assertIntact();
	}

	private void migrateBesideARename() throws IOException {
		start(0, "recipe-without-alias");
		awaitHealth(0, (this.size == 1) ? 200 : 503, "@JsonAlias");
		for (int id = 0; id < this.size; id++) {
			start(id, "recipe-with-alias");
			awaitHealth(id, 200, "UP");
		}
		awaitMigration();
		assertIntact();
		assertThat(log(0, "recipe-with-alias")).content().doesNotContain("ERROR", "cannot read");
	}

	private void awaitMigration() {
		await(() -> assertThat(post("/actuator/vr/upgrade")).isLessThan(300));
		await(() -> assertThat(GroupDriver.describe(0, "/migrations").at("/migrations/0/state").asString(""))
			.isEqualTo("completed"));
	}

	private static int post(String path) {
		try {
			return HttpClient.newHttpClient()
				.send(HttpRequest.newBuilder(LocalGroup.uri(0, path)).POST(HttpRequest.BodyPublishers.noBody()).build(),
						HttpResponse.BodyHandlers.discarding())
				.statusCode();
		}
		catch (IOException | InterruptedException ex) {
			throw new AssertionError(path, ex);
		}
	}

	private void fill(int instances) throws IOException {
		this.size = instances;
		this.folder = Path.of("target", "changed-model", this.application.getSimpleName() + "-" + instances)
			.toAbsolutePath();
		FileSystemUtils.deleteRecursively(this.folder);
		Files.createDirectories(this.folder);
		for (int id = 0; id < instances; id++) {
			start(id, "first");
		}
		IntStream.range(0, instances).forEach((id) -> awaitHealth(id, 200, "UP"));
		for (int from = 0; from < ENTRIES; from += 500) {
			assertThat(get(0, "/add?count=500&from=" + from).status()).isEqualTo(200);
		}
	}

	/** The rollout ends at its first instance, which never becomes ready. */
	private void changeKeyType() throws IOException {
		String message = "declares its keys as UUID, but they were stored as String";
		start(0, "key");
		awaitHealth(0, 503, message);
		await(() -> assertThat(log(0, "key")).content().contains(message));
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

	/** Each release rebuilds the index for its own function. */
	private void changeIndexFunction() throws IOException {
		for (String release : List.of("index", "first")) {
			rollOut(release);
			await(() -> assertThat(new Browser().get(0, "/add?count=1&from=" + ENTRIES).status()).isEqualTo(200));
			assertThat(log(0, release)).content().contains("give the index a new name");
		}
	}

	/** Beside other instances, the rollout ends at its first one. */
	private void renameProperty() throws IOException {
		start(0, "property");
		awaitHealth(0, (this.size == 1) ? 200 : 503, "@JsonAlias");
		assertThat(new Browser().get(0, "/intact").status()).isEqualTo(500);
		rollBackFirstInstance();
	}

	private void followRecipe() throws Exception {
		rollOut("recipe");
		await(() -> assertThat(log(0, "recipe")).content()
			.contains("'to-uuid' of 'members' waits for level 1", "/actuator/vr/upgrade"));
		await(() -> assertThat(GroupDriver.describe(0, "/migrations").at("/migrations/0/waitingFor").asString(""))
			.contains("level 1, which waits for", "min to pass", "POST /actuator/vr/upgrade"));
		assertThat(get(0, "/add?from=0").status()).isEqualTo(200);
		await(() -> assertThat(post("/actuator/vr/upgrade")).isLessThan(300));
		assertThat(get(0, "/add?from=" + (ENTRIES - 1)).status()).isEqualTo(200);
		assertIntact();
		awaitMigration();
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
				"--vr.application.level=" + (release.startsWith("recipe") ? 1 : 0),
				"--vr.storage.directory=" + this.folder.resolve("data-" + id), "--server.address=127.0.0.1",
				"--server.port=" + LocalGroup.uri(id, "").getPort(),
				"--management.endpoints.web.exposure.include=health,vr",
				"--management.endpoint.health.show-details=always", "--management.endpoint.vr.access=unrestricted"));
		if (this.size > 1) {
			arguments.addAll(List.of("--vr.members=" + LocalGroup.members(), "--vr.member-id=" + id));
		}
		this.processes.put(id,
				StarterPrograms.of(this.application, "256m").start("127.0.0.1", log(id, release), arguments));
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
