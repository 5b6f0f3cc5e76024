package dev.viewstamped.embedded;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.backup.BackupDirectory;
import dev.viewstamped.internal.feature.backup.BackupFiles;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.test.EmbeddedVrCluster;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the backups of a durable group whose Actuator has a port of its own. The
 * tests share the group, and the last one destroys it.
 */
@Tag("slow")
@Timeout(180)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	@TempDir
	private static Path directory;

	private static EmbeddedVrCluster cluster;

	@BeforeAll
	static void start() {
		cluster = EmbeddedVrCluster.of(Application.class)
			.property("vr.group", "shop")
			.property("vr.storage.mode", "durable")
			.property("vr.storage.directory", directory.resolve("data").toString())
			.property("vr.backup.directory", directory.resolve("backups").toString())
			.property("vr.checkpoint.interval", 1_000_000)
			.property("management.server.port", 0)
			.property("management.endpoints.web.exposure.include", "vr")
			.property("management.endpoint.vr.access", "unrestricted")
			.timeout(TIMEOUT)
			.build();
		cluster.start();
		for (int member : cluster.runningMembers()) {
			Awaitility.await().atMost(TIMEOUT).until(() -> !status(member).path("files").isEmpty());
			awaitIdle(member);
		}
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	@Order(1)
	void replicasWriteOneScheduledBackupAndAllShowIt() throws Exception {
		for (int member : cluster.runningMembers()) {
			JsonNode status = status(member);
			assertThat(status.path("schedule").toString()).endsWith("\"intervalSeconds\":3600,\"retain\":24}");
			assertThat(status.path("files")).hasSize(1);
			Path file = directory.resolve("backups").resolve(status.at("/files/0/name").asString());
			assertThat(status.at("/last/sizeBytes").asLong()).isEqualTo(Files.size(file));
			assertThat(status.at("/last/opNumber").asLong()).isEqualTo(BackupFiles.read(file, 0).header().opNumber());
			MeterRegistry meters = cluster.replica(member).getBean(MeterRegistry.class);
			assertThat(meters.get("vr.backup.age").timeGauge().value(TimeUnit.SECONDS)).isBetween(0.0, 180.0);
			assertThat(meters.get("vr.backup.size").gauge().value()).isEqualTo(Files.size(file));
			assertThat(meters.get("vr.backup.failures").functionCounter().count()).isZero();
		}
	}

	@Test
	@Order(2)
	void everyReplicaSendsWhatWasAcknowledgedWithoutTakingACheckpoint() throws Exception {
		for (int member : cluster.runningMembers()) {
			put("key" + member, "value");
			HttpResponse<byte[]> response = post(member, "");
			BackupFile backup = read(response);
			assertThat(keys(backup)).contains("key" + member);
			assertThat(backup.header().group()).isEqualTo("shop");
			assertThat(response.headers().firstValue("Content-Type")).contains("application/octet-stream");
			assertThat(response.headers().firstValue("Content-Disposition"))
				.contains("attachment; filename=\"" + BackupDirectory.fileName(backup.header()) + "\"");
			assertThat(report(member).statistics().checkpoints().opNumber()).isZero();
			assertThat(
					cluster.replica(member).getBean(MeterRegistry.class).get("vr.backup.duration").timeGauge().value())
				.isNotNaN();
		}
	}

	@ParameterizedTest
	@Order(3)
	@ValueSource(strings = { "*/*", "application/octet-stream", "application/json", "text/html" })
	void anyAcceptHeaderGetsTheFileOrAJsonError(String accept) throws Exception {
		for (String type : List.of("application/json", "application/x-www-form-urlencoded")) {
			read(post(0, "?consistency=stale", "Accept", accept, "Content-Type", type));
		}
		assertRefused(post(0, "?consistency=lease", "Accept", accept), 400, "'lease'");
		assertRefused(post(0, "?consistency=lease", "Accept", accept, "Content-Type", "application/json"), 400,
				"'lease'");
	}

	@Test
	@Order(4)
	void clientThatStopsReadingHoldsTheSlotUntilItDisconnects() throws Exception {
		for (int i = 0; i < 16; i++) {
			put("large" + i, "x".repeat(500_000));
		}
		try (Socket socket = new Socket()) {
			socket.setReceiveBufferSize(4096);
			socket.connect(new InetSocketAddress("localhost", uri(0, "").getPort()));
			socket.getOutputStream()
				.write("POST /actuator/vr/backup HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.UTF_8));
			assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
			assertThat(status(0).path("running").asBoolean()).isTrue();
			assertRefused(post(0, ""), 409, "already taking a backup");
			put("meanwhile", "value");
		}
		awaitIdle(0);
		assertThat(keys(read(post(0, "")))).contains("meanwhile");
	}

	@Test
	@Order(5)
	@Tag("thorough")
	void survivorOfALostMajorityGivesAStaleBackupAlsoAfterARestart() throws Exception {
		int survivor = cluster.backup();
		put("last", "value");
		Path file = directory.resolve("survivor.vrbackup");
		cluster.takeBackup(survivor, file);
		long opNumber = BackupFiles.verify(file).opNumber();
		// A commit-number is stored with the next entry, which now needs the survivor's
		// disk
		int primary = cluster.primary();
		cluster.runningMembers()
			.stream()
			.filter((member) -> member != survivor && member != primary)
			.forEach(cluster::kill);
		cluster.replica(survivor).getBean(VrOperations.class).execute(new Put("later", "value"));
		cluster.runningMembers().stream().filter((member) -> member != survivor).forEach(cluster::kill);
		Awaitility.await().atMost(TIMEOUT).until(() -> !report(survivor).available());
		assertThat(keys(read(post(survivor, "?consistency=stale")))).contains("last");
		cluster.kill(survivor);
		cluster.restart(survivor);
		Awaitility.await().atMost(TIMEOUT).until(() -> report(survivor).status() != Status.RECOVERING);
		cluster.takeStaleBackup(survivor, file);
		assertThat(BackupFiles.verify(file).opNumber()).isGreaterThanOrEqualTo(opNumber);
		assertThat(keys(BackupFiles.read(file, 0))).contains("last");
		assertRefused(post(survivor, ""), 503, "consistency=stale");
	}

	private static void put(String key, String value) {
		cluster.replica(0).getBean(VrOperations.class).execute(new Put(key, value));
	}

	private static ReplicaReport report(int member) {
		return Objects.requireNonNull(cluster.replica(member).getBean(VrNode.class).report().replica());
	}

	private static void awaitIdle(int member) {
		Awaitility.await()
			.atMost(TIMEOUT)
			.pollInterval(Duration.ofMillis(5))
			.until(() -> !status(member).path("running").asBoolean());
	}

	private static JsonNode status(int member) throws Exception {
		return new JsonMapper().readTree(
				CLIENT.send(HttpRequest.newBuilder(uri(member, "s")).build(), HttpResponse.BodyHandlers.ofString())
					.body());
	}

	private static HttpResponse<byte[]> post(int member, String query, String... headers) throws Exception {
		HttpRequest.Builder request = HttpRequest.newBuilder(uri(member, query))
			.POST(HttpRequest.BodyPublishers.noBody());
		return CLIENT.send(((headers.length > 0) ? request.headers(headers) : request).build(),
				HttpResponse.BodyHandlers.ofByteArray());
	}

	private static URI uri(int member, String suffix) {
		return URI
			.create("http://localhost:" + cluster.replica(member).getEnvironment().getProperty("local.management.port")
					+ "/actuator/vr/backup" + suffix);
	}

	private static BackupFile read(HttpResponse<byte[]> response) throws IOException {
		assertThat(response.statusCode()).as(() -> new String(response.body(), StandardCharsets.UTF_8)).isEqualTo(200);
		return BackupFile.read(() -> new ByteArrayInputStream(response.body()), 0);
	}

	private static void assertRefused(HttpResponse<byte[]> response, int status, String message) {
		assertThat(response.statusCode()).isEqualTo(status);
		assertThat(new JsonMapper().readTree(response.body()).path("message").asString()).contains(message);
	}

	private static List<String> keys(BackupFile backup) {
		List<String> keys = new ArrayList<>();
		for (var cursor = backup.checkpoint().snapshot().map("entries").cursor(null, null); cursor.next();) {
			keys.add(new String(cursor.key(), StandardCharsets.UTF_8));
		}
		return keys;
	}

	record Put(String key, String value) implements Command<Void> {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Store.class)
	static class Application {

	}

	static class Store {

		private final ReplicatedMap<String, String> entries;

		Store(ReplicatedState state) {
			this.entries = state.map("entries", String.class, String.class);
		}

		@ReplicatedCommand
		void put(Put command) {
			this.entries.put(command.key(), command.value());
		}

	}

}
