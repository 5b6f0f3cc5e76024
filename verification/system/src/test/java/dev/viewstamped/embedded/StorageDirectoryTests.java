package dev.viewstamped.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrOperations;
import dev.viewstamped.embedded.EmbeddedRestoreTests.Application;
import dev.viewstamped.embedded.EmbeddedRestoreTests.Find;
import dev.viewstamped.embedded.EmbeddedRestoreTests.Put;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests that the data in a storage directory is at most one step away.
 */
@Timeout(180)
@ExtendWith(OutputCaptureExtension.class)
@Tag("thorough")
class StorageDirectoryTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@TempDir
	private Path directory;

	@Test
	void directoryOfACrashedMemberIsRestoredUnderOtherSettings(CapturedOutput output) throws Exception {
		long fencingToken;
		try (EmbeddedVrCluster old = durable("old").property("vr.group", "old")
			.property("vr.checkpoint.interval", 10)
			.build()) {
			old.start();
			// Both remaining members must store each command
			old.stop(2);
			IntStream.range(0, 25).forEach((index) -> vr(old).execute(new Put("key", "value " + index)));
			fencingToken = old.replica(0).getBean(ReplicatedLocks.class).lock("stock").fencingToken();
			old.kill(1);
			old.kill(0);
		}
		try (EmbeddedVrCluster restored = durable("new")
			.property("vr.restore.from", this.directory.resolve("old/member-1").toString())
			.build()) {
			restored.start();
			assertThat(vr(restored).query(new Find("key"))).contains("value 24");
			try (HeldLock lock = restored.replica(0).getBean(ReplicatedLocks.class).lock("stock")) {
				assertThat(lock.fencingToken()).isGreaterThan(fencingToken);
			}
			Awaitility.await()
				.atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(output).contains("has epoch 0, last normal view"));
		}
	}

	@Test
	void ownDirectoryIsRefusedAsTheSource() {
		try (EmbeddedVrCluster cluster = durable("own").size(1)
			.property("vr.restore.from", this.directory.resolve("own/./member-0").toString())
			.build()) {
			assertThatException().isThrownBy(cluster::start)
				.withStackTraceContaining("this replica's own 'vr.storage.directory'");
		}
	}

	@Test
	void directoryImpliesDurableModeAndMemoryModeWarnsOfItsData(CapturedOutput output) {
		try (ConfigurableApplicationContext first = run()) {
			first.getBean(VrOperations.class).execute(new Put("key", "value"));
		}
		try (ConfigurableApplicationContext second = run()) {
			assertThat(second.getBean(VrOperations.class).query(new Find("key"))).contains("value");
		}
		assertThat(output).doesNotContain("runs in memory mode");
		run("--vr.storage.mode=memory").close();
		assertThat(output).contains(this.directory + " holds the data of a replica");
	}

	@Test
	void assignedDirectoryDoesNotImplyDurableMode() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class).size(1).timeout(TIMEOUT).build()) {
			cluster.start();
			assertThat(cluster.replica(0).getBean(VrNode.class).report().storage()).isNull();
		}
		try (ConfigurableApplicationContext first = run("--vr.embedded.replicas=3", "--vr.storage.directory=")) {
			assertThat(first.getBean(VrNode.class).report().storage()).isNull();
		}
	}

	@Test
	void embeddedReplicasUseTheDirectoryOfTheUser() {
		run("--vr.embedded.replicas=3").close();
		IntStream.range(0, 3).forEach((id) -> assertThat(this.directory.resolve("member-" + id)).isNotEmptyDirectory());
	}

	private ConfigurableApplicationContext run(String... arguments) {
		return new SpringApplicationBuilder(Application.class)
			.properties("server.port=0", "vr.timing.request-timeout=60s", "vr.storage.directory=" + this.directory)
			.run(arguments);
	}

	private EmbeddedVrCluster.Builder durable(String name) {
		return EmbeddedVrCluster.of(Application.class)

			.property("vr.storage.directory", this.directory.resolve(name).toString())
			.timeout(TIMEOUT);
	}

	private static VrOperations vr(EmbeddedVrCluster cluster) {
		return cluster.replica(0).getBean(VrOperations.class);
	}

}
