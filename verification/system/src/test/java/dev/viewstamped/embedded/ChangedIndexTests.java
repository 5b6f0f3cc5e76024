package dev.viewstamped.embedded;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.UniqueIndexViolationException;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests a rollout in which the function of a unique index changes.
 */
@Tag("thorough")
@Timeout(180)
class ChangedIndexTests {

	/** Whether the instances that start from now on have the new function. */
	private static final AtomicBoolean NEW_RELEASE = new AtomicBoolean();

	@Test
	void newPrimaryAdmitsNoDuplicateOfWhatTheOldOneHasJustStored() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class, Users.class).build()) {
			cluster.start();
			int primary = cluster.primary();
			Users old = cluster.replica(primary).getBean(Users.class);
			IntStream.range(0, 60).forEach((i) -> old.add(i * 1000, 1000, "ann"));
			NEW_RELEASE.set(true);
			for (int backup : List.of((primary + 1) % 3, (primary + 2) % 3)) {
				cluster.kill(backup);
				cluster.restart(backup);
				cluster.awaitReady();
			}
			assertThat(cluster.primary()).isEqualTo(primary);
			old.add(1_000_000, 1, "Bob");
			Users next = cluster.replica((primary + 1) % 3).getBean(Users.class);
			// Committed by both backups, and applied by them
			old.add(2_000_000, 1, "eve");
			cluster.kill(primary);

			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.pollDelay(Duration.ZERO)
				.pollInterval(Duration.ofMillis(1))
				.until(() -> {
					Throwable refusal = catchThrowable(() -> next.add(3_000_000, 1, "Bob"));
					return refusal == null || refusal instanceof UniqueIndexViolationException;
				});
			assertThat(next.has(3_000_000)).isFalse();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	static class Users {

		private final ReplicatedMap<Integer, String> names;

		Users(ReplicatedState state) {
			boolean ignoresCase = NEW_RELEASE.get();
			this.names = state.map("names", Integer.class, String.class);
			this.names.uniqueIndex("name", String.class, (name) -> ignoresCase ? name.toLowerCase(Locale.ROOT) : name);
		}

		@ReplicatedCommand("add")
		void add(int firstId, int count, String name) {
			IntStream.range(firstId, firstId + count).forEach((id) -> this.names.put(id, name + id % 1_000_000));
		}

		@ReplicatedQuery("has")
		boolean has(int id) {
			return this.names.containsKey(id);
		}

	}

}
