package dev.viewstamped.embedded;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for handlers that hang, overflow the stack or run out of memory. Other commands
 * still succeed, and no replica stops.
 */
@Tag("slow")
@Timeout(180)
@ExtendWith(OutputCaptureExtension.class)
@Tag("thorough")
class HarmfulCommandTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static EmbeddedVrCluster cluster;

	@BeforeAll
	static void start() {
		cluster = EmbeddedVrCluster.of(HarmfulApplication.class)
			.property("vr.limits.command-time", "300ms")
			.property("vr.timing.request-timeout", "30s")
			.timeout(TIMEOUT)
			.build();
		cluster.start();
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@ParameterizedTest
	@EnumSource
	void otherCommandsSucceedWithoutFailover(Harm harm, CapturedOutput output) {
		int primary = cluster.primary();
		int other = (primary + 1) % cluster.size();
		int before = operations(other).execute(new Count());
		CompletableFuture<?> harmful = operations(other).submit(new Harmful(harm)).toCompletableFuture();
		assertThat(operations(other).execute(new Count())).isEqualTo(before + 1);
		assertThat(harmful).failsWithin(TIMEOUT).withThrowableThat().withCauseInstanceOf(CommandFailedException.class);
		assertThat(cluster.primary()).isEqualTo(primary);
		assertThat(liveness(primary)).isEqualTo(LivenessState.CORRECT);
		assertThat(output).contains("command 'Harmful'");
	}

	/**
	 * The handler runs on the replica's own thread, so the replica cannot monitor it.
	 */
	@Test
	void previouslyFastHandlerThatHangsIsInterrupted(CapturedOutput output) {
		for (int i = 0; i < 200; i++) {
			operations(0).execute(new Wait(false));
		}
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> operations(0).execute(new Wait(true)));
		assertThat(output).contains("Interrupting the command 'Wait' in ").containsPattern("at .*Counter\\.await");
		assertThat(operations(0).execute(new Count())).isPositive();
	}

	private static LivenessState liveness(int memberId) {
		return cluster.replica(memberId).getBean(ApplicationAvailability.class).getLivenessState();
	}

	private static VrOperations operations(int memberId) {
		return cluster.replica(memberId).getBean(VrOperations.class);
	}

	/**
	 * The ways in which a handler can misbehave.
	 */
	enum Harm {

		SLEEP, LOOP, RECURSE, ALLOCATE

	}

	record Harmful(Harm harm) implements Command<Void> {

	}

	record Count() implements Command<Integer> {

	}

	record Wait(boolean waits) implements Command<Void> {

	}

	static class Counter {

		private final ReplicatedValue<Integer> count;

		Counter(ReplicatedState state) {
			this.count = state.value("count", Integer.class, 0);
		}

		@ReplicatedCommand
		int count(Count command) {
			this.count.set(this.count.get() + 1);
			return this.count.get();
		}

		@ReplicatedCommand("Wait")
		void await(Wait command) throws InterruptedException {
			if (command.waits()) {
				new CountDownLatch(1).await();
			}
		}

		@ReplicatedCommand
		void harm(Harmful command) throws InterruptedException {
			this.count.set(-1);
			switch (command.harm()) {
				case SLEEP -> new CountDownLatch(1).await();
				case LOOP -> loop();
				case RECURSE -> harm(command);
				case ALLOCATE -> allocate();
			}
		}

		/**
		 * Spin until interrupted. A real endless loop would run until the process exits.
		 */
		private static void loop() {
			while (!Thread.currentThread().isInterrupted()) {
				Thread.onSpinWait();
			}
		}

		/**
		 * Request an array that is too large for any heap, instead of filling the heap
		 * that all tests share.
		 */
		private static void allocate() {
			List<long[]> arrays = new ArrayList<>();
			while (true) {
				arrays.add(new long[Integer.MAX_VALUE]);
			}
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class HarmfulApplication {

		@Bean
		Counter counter(ReplicatedState state) {
			return new Counter(state);
		}

	}

}
