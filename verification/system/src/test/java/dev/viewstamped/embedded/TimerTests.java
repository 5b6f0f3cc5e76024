package dev.viewstamped.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.ValueType;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that timers survive a crash of the primary and a full shutdown of the group.
 */
@Tag("slow")
@Timeout(180)

class TimerTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final int TIMERS = 200;

	@TempDir
	private Path directory;

	@Test
	void timersFireOnceInOrderAcrossFailoverAndFullRestart() {
		List<Integer> all = IntStream.range(0, TIMERS).boxed().toList();
		try (EmbeddedVrCluster cluster = cluster()) {
			cluster.start();
			UUID cancelled = operations(cluster).execute(new Schedule(0, 1, Duration.ofHours(1))).get(0);
			operations(cluster).execute(new Schedule(0, TIMERS, Duration.ofMillis(5)));
			assertThat(operations(cluster).execute(new Cancel(cancelled))).isTrue();
			Awaitility.await().atMost(TIMEOUT).until(() -> !fired(cluster).isEmpty());
			cluster.kill(cluster.primary());
			Awaitility.await().atMost(TIMEOUT).until(() -> fired(cluster).size() >= TIMERS);
			assertThat(fired(cluster)).isEqualTo(all);
			operations(cluster).execute(new Schedule(TIMERS, 2 * TIMERS, Duration.ofMillis(10)));
		}
		try (EmbeddedVrCluster cluster = cluster()) {
			cluster.start();
			Awaitility.await().atMost(TIMEOUT).until(() -> fired(cluster).size() >= 2 * TIMERS);
			assertThat(fired(cluster)).isEqualTo(IntStream.range(0, 2 * TIMERS).boxed().toList());
		}
	}

	private EmbeddedVrCluster cluster() {
		return EmbeddedVrCluster.of(BellApplication.class)
			.property("vr.storage.mode", "durable")
			.property("vr.storage.directory", this.directory.toString())
			.timeout(TIMEOUT)
			.build();
	}

	private static List<Integer> fired(EmbeddedVrCluster cluster) {
		return operations(cluster).query(new Fired());
	}

	private static VrOperations operations(EmbeddedVrCluster cluster) {
		return cluster.replica(cluster.primary()).getBean(VrOperations.class);
	}

	record Schedule(int from, int to, Duration interval) implements Command<List<UUID>> {

	}

	record Cancel(UUID timer) implements Command<Boolean> {

	}

	record Fire(int number) implements Command<Void> {

	}

	record Fired() implements Query<List<Integer>> {

	}

	static class Bells {

		private final ReplicatedValue<List<Integer>> fired;

		Bells(ReplicatedState state) {
			this.fired = state.value("fired", new ValueType<List<Integer>>() {
			}, new ArrayList<>());
		}

		@ReplicatedCommand
		List<UUID> schedule(Schedule command, CommandContext context) {
			return IntStream.range(command.from(), command.to())
				.mapToObj((number) -> context.schedule(
						context.time().plus(command.interval().multipliedBy(1 + number - command.from())),
						new Fire(number)))
				.toList();
		}

		@ReplicatedCommand
		boolean cancel(Cancel command, CommandContext context) {
			return context.cancel(command.timer());
		}

		@ReplicatedCommand
		void fire(Fire command) {
			this.fired.get().add(command.number());
		}

		@ReplicatedQuery
		List<Integer> fired(Fired query) {
			return this.fired.get();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Bells.class)
	static class BellApplication {

	}

}
