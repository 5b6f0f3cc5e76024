package dev.viewstamped.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests rolling deployments, while clients write, of a release whose handlers compute
 * different results.
 */
@Tag("slow")
@Timeout(180)
@Tag("thorough")
class RollingReleaseTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final int WRITERS = 3;

	/** The pause between writes, which leaves CPU time for replicas that are starting. */
	private static final long PAUSE_NANOS = 5_000_000;

	private static final String OLD = "old";

	private static final String NEW = "new";

	/** The release that newly started replicas run. */
	private static volatile String release = OLD;

	private final Map<String, String> acknowledged = new ConcurrentHashMap<>();

	private final AtomicInteger written = new AtomicInteger();

	/** The ID of a member that is not being restarted. */
	private volatile int inService;

	private volatile boolean done;

	@TempDir
	private Path directory;

	@ParameterizedTest
	@MethodSource("dev.viewstamped.Thoroughness#storageModes")
	void acknowledgedWritesAreUnchangedAfterUpgradeAndRollback(String mode) {
		release = OLD;
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(NamesApplication.class)
			.property("vr.storage.mode", mode)
			.property("vr.storage.directory", this.directory.toString())
			.property("vr.checkpoint.interval", 20)
			.timeout(TIMEOUT)
			.build()) {
			cluster.start();
			List<CompletableFuture<Void>> writers = IntStream.range(0, WRITERS)
				.mapToObj((writer) -> CompletableFuture.runAsync(() -> write(cluster)))
				.toList();
			deploy(cluster, NEW);
			deploy(cluster, OLD);
			this.done = true;
			writers.forEach(CompletableFuture::join);
			assertThat(this.acknowledged).hasSizeGreaterThan(WRITERS).containsValues("OLD ", "new");
			for (int memberId = 0; memberId < cluster.size(); memberId++) {
				assertThat(operations(cluster, memberId).query(new FindAll(), ReadOptions.linearizable()))
					.containsAllEntriesOf(this.acknowledged);
			}
		}
	}

	private void deploy(EmbeddedVrCluster cluster, String next) {
		release = next;
		for (int memberId = 0; memberId < cluster.size(); memberId++) {
			this.inService = (memberId + 1) % cluster.size();
			cluster.kill(memberId);
			cluster.restart(memberId);
			cluster.awaitReady();
		}
		int before = this.written.get();
		while (this.written.get() < before + WRITERS) {
			LockSupport.parkNanos(PAUSE_NANOS);
		}
		String value = operations(cluster, 0).execute(new Put("last " + next, next + " "));
		assertThat(value).isEqualTo(next.equals(OLD) ? "OLD " : "new");
	}

	private void write(EmbeddedVrCluster cluster) {
		while (!this.done) {
			String key = "k" + this.written.incrementAndGet();
			try {
				this.acknowledged.put(key, operations(cluster, this.inService).execute(new Put(key, release + " ")));
				assertThat(find(cluster, this.inService, key)).isEqualTo(this.acknowledged.get(key));
			}
			catch (VrException | IllegalStateException ex) {
				// This replica is being restarted, so it may be gone, or the call may
				// fail
			}
			LockSupport.parkNanos(PAUSE_NANOS);
		}
	}

	private static String find(EmbeddedVrCluster cluster, int memberId, String key) {
		return operations(cluster, memberId).query(new Find(key), ReadOptions.linearizable());
	}

	private static VrOperations operations(EmbeddedVrCluster cluster, int memberId) {
		return cluster.replica(memberId).getBean(VrOperations.class);
	}

	record Put(String key, String value) implements Command<String> {

	}

	record Find(String key) implements Query<String> {

	}

	record FindAll() implements Query<Map<String, String>> {

	}

	/**
	 * Stores names in a format that depends on the release.
	 */
	static class Names {

		private final ReplicatedMap<String, String> names;

		private final String release;

		Names(ReplicatedState state, String release) {
			this.names = state.map("names", String.class, String.class);
			this.release = release;
		}

		@ReplicatedCommand
		String put(Put command) {
			String name = this.release.equals(OLD) ? "OLD " : command.value().trim().replace(OLD, NEW);
			this.names.put(command.key(), name);
			return name;
		}

		@ReplicatedQuery
		String find(Find query) {
			return String.valueOf(this.names.get(query.key()));
		}

		@ReplicatedQuery
		Map<String, String> findAll(FindAll query) {
			return this.names.entries().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class NamesApplication {

		@Bean
		Names names(ReplicatedState state) {
			return new Names(state, release);
		}

	}

}
