package dev.viewstamped.embedded;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import dev.viewstamped.VrOperations;
import dev.viewstamped.embedded.EmbeddedRestoreTests.Application;
import dev.viewstamped.embedded.EmbeddedRestoreTests.Find;
import dev.viewstamped.embedded.EmbeddedRestoreTests.Put;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the backup that a group in memory mode leaves when it stops.
 */
@Timeout(240)
@ExtendWith(OutputCaptureExtension.class)
@Tag("thorough")
class LastBackupTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final Pattern NAMED_FILE = Pattern
		.compile("has left the backup (.+?) \\(\\d+ bytes\\), taken at \\S+ Later writes may be missing");

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "1, 20s", "3, 20s", "3, 0s" })
	void emptyGroupNamesABackupWithEveryWriteAndNoLogin(int size, String drainTimeout, CapturedOutput output) {
		String sessionId;
		try (EmbeddedVrCluster old = builder().size(size).property("vr.drain.timeout", drainTimeout).build()) {
			old.start();
			await(() -> output.getAll().contains("Wrote the backup"));
			sessionId = logIn(sessions(old));
			cache(old).put("token", "valid");
			vr(old).execute(new Put("key", "last"));
			IntStream.range(0, size).forEach(old::stop);
		}
		assertThat(output).doesNotContainPattern(NAMED_FILE);
		try (EmbeddedVrCluster empty = builder().build()) {
			empty.start();
			await(() -> NAMED_FILE.matcher(output.getAll()).find());
		}
		String file = NAMED_FILE.matcher(output.getAll()).results().findFirst().orElseThrow().group(1);
		assertThat(Path.of(file)).content(StandardCharsets.ISO_8859_1).doesNotContain(sessionId);
		try (EmbeddedVrCluster restored = builder().property("vr.restore.from", file).build()) {
			restored.start();
			assertThat(vr(restored).query(new Find("key"))).contains("last");
			assertThat(sessions(restored).findById(sessionId)).isNull();
			assertThat(cache(restored).get("token", String.class)).isEqualTo("valid");
			assertThat(sessions(restored).findById(logIn(sessions(restored)))).isNotNull();
		}
		assertThat(NAMED_FILE.matcher(output.getAll()).results()).hasSize(1);
		try (EmbeddedVrCluster emptyAgain = builder().build()) {
			emptyAgain.start();
			await(() -> output.getAll()
				.lines()
				.anyMatch((line) -> line.contains("backup of an earlier one") && line.contains(file)));
		}
	}

	@Test
	void scheduledBackupHasNoSessionId() throws IOException {
		try (EmbeddedVrCluster cluster = builder().property("vr.backup.interval", "1s").build()) {
			cluster.start();
			String sessionId = logIn(sessions(cluster));
			vr(cluster).execute(new Put("key", "after the login"));
			await(() -> backups().contains("after the login"));
			assertThat(backups()).doesNotContain(sessionId);
		}
	}

	@Test
	void neitherTheStopOfOneMemberNorACrashWritesOne(CapturedOutput output) {
		try (EmbeddedVrCluster cluster = builder().size(3)
			.property("vr.drain.timeout", "20s")
			.property("vr.timing.view-change-timeout", "20s")
			.build()) {
			cluster.start();
			vr(cluster).execute(new Put("key", "value"));
			cluster.stop(2);
			cluster.kill(1);
			cluster.kill(0);
		}
		assertThat(output).doesNotContain("last backup");
	}

	private EmbeddedVrCluster.Builder builder() {
		return EmbeddedVrCluster.of(Application.class)
			.size(1)
			.property("vr.backup.directory", this.directory.toString())
			.property("vr.cache.enabled", true)
			.property("vr.cache.shared.tokens.time-to-live", "1h")
			.timeout(TIMEOUT);
	}

	private String backups() throws IOException {
		StringBuilder contents = new StringBuilder();
		try (DirectoryStream<Path> files = Files.newDirectoryStream(this.directory, "*.vrbackup")) {
			for (Path file : files) {
				contents.append(Files.readString(file, StandardCharsets.ISO_8859_1));
			}
		}
		return contents.toString();
	}

	private static <S extends Session> String logIn(SessionRepository<S> sessions) {
		S session = sessions.createSession();
		sessions.save(session);
		return session.getId();
	}

	private static SessionRepository<?> sessions(EmbeddedVrCluster cluster) {
		return cluster.replica(0).getBean(SessionRepository.class);
	}

	private static Cache cache(EmbeddedVrCluster cluster) {
		return Objects.requireNonNull(cluster.replica(0).getBean(CacheManager.class).getCache("tokens"));
	}

	private static VrOperations vr(EmbeddedVrCluster cluster) {
		return cluster.replica(0).getBean(VrOperations.class);
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await().atMost(TIMEOUT).until(condition);
	}

}
