package dev.viewstamped.embedded;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.HeldLock;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.actuate.VrHealthIndicator;
import dev.viewstamped.test.EmbeddedVrCluster;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for a group whose state reaches the quota, and for the group that replaces it.
 */
@Tag("slow")
@Timeout(180)
@ExtendWith(OutputCaptureExtension.class)
@Tag("thorough")
class FullStateTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final int VALUE_LENGTH = 10_000;

	@Test
	void fullGroupKeepsServingAndFencingTokensOutliveIt(CapturedOutput output) throws Exception {
		long token;
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Archive.class)
			.property("vr.limits.state-size", "1MB")
			.timeout(TIMEOUT)
			.build()) {
			cluster.start();
			VrOperations vr = cluster.replica(1).getBean(VrOperations.class);
			assertThatExceptionOfType(CommandRejectedException.class)
				.isThrownBy(() -> IntStream.range(0, 200).forEach((key) -> vr.execute(new Store(key))))
				.matches((ex) -> ex.getReason() == Reason.STATE_FULL);
			cluster.kill(0);
			cluster.restart(0);
			cluster.awaitReady();
			ConfigurableApplicationContext recovered = cluster.replica(0);
			assertThat(recovered.getBean(VrOperations.class).query(new Count())).isEqualTo(104);
			await().atMost(TIMEOUT).untilAsserted(() -> assertReportsAFullState(recovered));
			assertThat(output).contains("The replicated state is at",
					"Once the quota is reached, commands that grow the state are rejected");
			token = nextToken(cluster);

			vr.execute(new Remove(0));
			vr.execute(new Remove(1));
			await().atMost(TIMEOUT)
				.until(() -> cluster.replica(cluster.primary()).getBean(Archive.class).announced.contains(1));
			vr.execute(new Store(1000));
		}
		try (EmbeddedVrCluster next = EmbeddedVrCluster.of(Archive.class).size(1).timeout(TIMEOUT).build()) {
			next.start();
			assertThat(nextToken(next)).isGreaterThan(token).isLessThan(1L << 53);
		}
	}

	private static void assertReportsAFullState(ConfigurableApplicationContext replica) {
		MeterRegistry meters = replica.getBean(MeterRegistry.class);
		assertThat(meters.get("vr.state.quota").gauge().value()).isEqualTo(1 << 20);
		assertThat(meters.get("vr.state.area.size").tag("area", "application").gauge().value())
			.isBetween(104.0 * VALUE_LENGTH, (double) (1 << 20));
		Health health = Objects.requireNonNull(replica.getBean(VrHealthIndicator.class).health());
		assertThat(health.getStatus()).isEqualTo(Status.UP);
		assertThat(health.getDetails()).containsEntry("stateQuotaBytes", 1L << 20).containsKey("quotaWarning");
	}

	private static long nextToken(EmbeddedVrCluster cluster) throws InterruptedException {
		try (HeldLock lock = cluster.replica(0).getBean(ReplicatedLocks.class).lock("archive")) {
			return lock.fencingToken();
		}
	}

	record Store(int key) implements Command<Void> {

	}

	record Remove(int key) implements Command<Void> {

	}

	record Removed(int key) {

	}

	record Count() implements Query<Long> {

	}

	@EnableAutoConfiguration
	static class Archive {

		private final transient List<Integer> announced = new CopyOnWriteArrayList<>();

		private final ReplicatedMap<Integer, String> documents;

		Archive(ReplicatedState state) {
			this.documents = state.map("documents", Integer.class, String.class);
		}

		@ReplicatedCommand
		void store(Store command) {
			this.documents.put(command.key(), "x".repeat(VALUE_LENGTH));
		}

		@ReplicatedCommand
		void remove(Remove command, CommandContext context) {
			this.documents.remove(command.key());
			context.publish(new Removed(command.key()));
		}

		@ReplicatedQuery
		long count(Count query) {
			return this.documents.size();
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Archive.announce")
		void announce(Removed event) {
			this.announced.add(event.key());
		}

	}

}
