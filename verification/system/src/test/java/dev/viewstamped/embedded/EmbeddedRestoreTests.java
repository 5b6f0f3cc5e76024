package dev.viewstamped.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandResult;
import dev.viewstamped.HeldLock;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.Query;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests what an application finds in a restored group. A durable group of three restores
 * the backup of a group of one that has another name and a larger quota.
 */
@Tag("slow")
@Timeout(180)
@ExtendWith(OutputCaptureExtension.class)
@Tag("thorough")
class EmbeddedRestoreTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@TempDir
	private static Path directory;

	private static EmbeddedVrCluster restored;

	private static CommandResult<Long> last;

	private static long fencingToken;

	@BeforeAll
	static void backUpAndRestore() throws Exception {
		Path file = directory.resolve("old.vrbackup");
		try (EmbeddedVrCluster old = EmbeddedVrCluster.of(Application.class)
			.size(1)
			.property("vr.group", "old")
			.property("vr.application.level", 1)
			.timeout(TIMEOUT)
			.build()) {
			old.start();
			VrOperations vr = old.replica(0).getBean(VrOperations.class);
			vr.execute(new Put("large", "x".repeat(200_000)));
			vr.execute(new Plan("request-1"));
			// A token that is ahead of the new group's clocks
			old.clock().advance(Duration.ofMinutes(30));
			fencingToken = old.replica(0).getBean(ReplicatedLocks.class).lock("stock").fencingToken();
			old.takeBackup(0, file);
			last = vr.executeForResult(new Put("late", "value"));
			old.kill(0);
		}
		restored = EmbeddedVrCluster.of(Application.class)
			.property("vr.group", "new")
			.property("vr.application.level", 2)
			.property("vr.storage.mode", "durable")
			.property("vr.storage.directory", directory.resolve("data").toString())
			.property("vr.limits.state-size", "100KB")
			.property("vr.restore.from", file.toString())
			.timeout(TIMEOUT)
			.build();
		restored.start();
	}

	@AfterAll
	static void stop() {
		restored.close();
	}

	@Test
	void logNamesTheBackupAndTheOtherGroup(CapturedOutput output) {
		Awaitility.await()
			.atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(output).contains("Restored the backup of op",
					"Remove 'vr.restore.from' now", "with another name, 'old'"));
	}

	@Test
	void applicationLevelIsThatOfTheBackup() {
		ReplicaReport report = Objects.requireNonNull(restored.replica(1).getBean(VrNode.class).report().replica());
		assertThat(report.membership().versions().level()).isEqualTo(1);
	}

	@Test
	void stateBeyondTheQuotaCanBeFreedAndKeepsItsTimersExpiryAndKeys() {
		assertThat(vr().query(new Find("large"))).hasValueSatisfying((value) -> assertThat(value).hasSize(200_000));
		assertThat(vr().query(new Find("late"))).isEmpty();
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> vr().execute(new Put("more", "value")));
		assertThat(vr().execute(new Put("large", ""))).as("the revision").isGreaterThan(last.value() + 1_000_000_000);
		// The timer and the expiry time are still pending, and the idempotency key is
		// known
		assertThat(vr().execute(new Plan("request-1"))).isLessThan(last.value());
		assertThat(vr().query(new Find("expiring"))).isPresent();
		restored.clock().advance(Duration.ofHours(2));
		Awaitility.await().atMost(TIMEOUT).until(() -> vr().query(new Find("timer")).isPresent());
		assertThat(vr().query(new Find("expiring"))).isEmpty();
	}

	@Test
	void lockIsFreeAndItsTokenExceedsThatInTheBackup() throws InterruptedException {
		try (HeldLock lock = restored.replica(2).getBean(ReplicatedLocks.class).tryLock("stock", Duration.ZERO)) {
			assertThat(Objects.requireNonNull(lock).fencingToken()).isGreaterThan(fencingToken);
		}
	}

	@Test
	void readTokenOfTheOldGroupIsRefused() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> vr().query(new Find("late"), ReadOptions.causalAfter(last.token())))
			.withMessageContaining("Read without the token");
	}

	private static VrOperations vr() {
		return restored.replica(1).getBean(VrOperations.class);
	}

	record Put(String key, String value) implements Command<Long> {
	}

	record Plan(@IdempotencyKey String key) implements Command<Long> {
	}

	record Find(String key) implements Query<Optional<String>> {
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
		long put(Put command, CommandContext context) {
			this.entries.put(command.key(), command.value());
			return context.opNumber();
		}

		@ReplicatedCommand
		long plan(Plan command, CommandContext context) {
			this.entries.put("expiring", "value", Duration.ofHours(1));
			context.schedule(context.time().plus(Duration.ofHours(1)), new Put("timer", "ran"));
			return context.opNumber();
		}

		@ReplicatedQuery
		Optional<String> find(Find query) {
			return Optional.ofNullable(this.entries.get(query.key()));
		}

	}

}
