package dev.viewstamped.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.actuate.VrHealthIndicator;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.runtime.ReplicaRuntime;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.storage.StorageLanes.Lane;
import dev.viewstamped.internal.storage.StorageThreads;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Injects an {@link Error} on each kind of thread that the library has. All of them come
 * from {@link GroupThreads}.
 */
@Tag("slow")
@Tag("thorough")
@Timeout(180)
@ExtendWith(OutputCaptureExtension.class)
class ThreadErrorTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "loop", "storage", "checkpoint", "scheduler", "dedicated" })
	void errorOnANeededThreadStopsTheReplicaAndFailsLiveness(String kind) {
		try (EmbeddedVrCluster cluster = start()) {
			ReplicaGroup group = cluster.replica(0).getBean(ReplicaGroup.class);
			Runnable task = () -> fail(kind);
			switch (kind) {
				case "loop" -> ((ReplicaRuntime) cluster.replica(0).getBean(VrNode.class)).execute(task);
				case "storage" -> new StorageThreads(group.threads()).execute(Lane.COMMIT, task);
				case "checkpoint" -> new StorageThreads(group.threads()).execute(Lane.BACKGROUND, task);
				case "scheduler" -> group.threads().scheduler().execute(task);
				default -> group.threads().newThread(kind, task).start();
			}
			Awaitility.await().dontCatchUncaughtExceptions().atMost(TIMEOUT).untilAsserted(() -> {
				Health health = cluster.replica(0).getBean(VrHealthIndicator.class).health();
				assertThat(health.getStatus()).isEqualTo(Status.DOWN);
				assertThat(health.getDetails().get("message")).asString()
					.contains("InternalError: Injected on " + kind);
				assertThat(liveness(cluster)).isEqualTo(LivenessState.BROKEN);
			});
		}
	}

	@Test
	void errorOnAnyOtherThreadIsLoggedAndWorkContinues(CapturedOutput output) {
		try (EmbeddedVrCluster cluster = start()) {
			GroupThreads threads = cluster.replica(0).getBean(ReplicaGroup.class).threads();
			ExecutorService pool = threads.fixedPool("pool", 1);
			pool.execute(() -> fail("pool"));
			assertThat(pool.submit(() -> "next task")).succeedsWithin(TIMEOUT);
			pool.shutdown();
			CompletableFuture<Void> repeated = new CompletableFuture<>();
			Future<?> periodic = threads.repeat(Duration.ofMillis(10), failingOnce("periodic", repeated));
			CompletableFuture<Void> resumed = new CompletableFuture<>();
			new Worker(threads, "worker").startResuming(failingOnce("worker", resumed)::run);
			assertThat(CompletableFuture.allOf(repeated, resumed)).succeedsWithin(TIMEOUT);
			periodic.cancel(false);
			Awaitility.await()
				.dontCatchUncaughtExceptions()
				.atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(output).contains("Injected on pool", "Injected on periodic",
						"Injected on worker"));
			cluster.replica(0).getBean(VrOperations.class).execute(new DurableGroupTests.Put("a", "1"));
			assertThat(liveness(cluster)).isEqualTo(LivenessState.CORRECT);
		}
	}

	private EmbeddedVrCluster start() {
		EmbeddedVrCluster cluster = EmbeddedVrCluster.of(DurableGroupTests.TextApplication.class)
			.size(1)
			.property("vr.storage.directory", this.directory.toString())
			.timeout(TIMEOUT)
			.build();
		cluster.start();
		return cluster;
	}

	private static LivenessState liveness(EmbeddedVrCluster cluster) {
		return cluster.replica(0).getBean(ApplicationAvailability.class).getLivenessState();
	}

	private static Runnable failingOnce(String kind, CompletableFuture<Void> again) {
		AtomicInteger runs = new AtomicInteger();
		return () -> {
			if (runs.incrementAndGet() == 1) {
				fail(kind);
			}
			again.complete(null);
		};
	}

	private static void fail(String kind) {
		throw new InternalError("Injected on " + kind);
	}

}
