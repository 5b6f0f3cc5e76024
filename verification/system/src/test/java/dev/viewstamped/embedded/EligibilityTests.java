package dev.viewstamped.embedded;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.GroupInitializer;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.context.GroupReadyPublisher;
import dev.viewstamped.internal.protocol.replica.report.Role;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * A new release in a whole application, before and after it has been ready.
 */
@Tag("thorough")
@ExtendWith(OutputCaptureExtension.class)
class EligibilityTests {

	@Test
	void newReleaseLeadsOnlyOnceItsApplicationHasBeenReady() throws IOException {
		try (DiscoveredInstances instances = new DiscoveredInstances("vr.application.release=1.0")) {
			instances.launch(3, (builder) -> builder.sources(NextRelease.class)
				.properties("vr.application.release=2.0", "vr.address=" + instances.address(3),

						"management.endpoint.health.group.readiness.include=readinessState,vr,database,broker"));
			NextRelease next = instances.bean(3, NextRelease.class);
			assertThat(next.failureOfRunner).isInstanceOf(CommandRejectedException.class)
				.hasMessageContaining("GroupInitializer");
			DiscoveredInstances.await(() -> next.brokerChecks.get() > 2);
			next.brokerUp = true;
			DiscoveredInstances.await(() -> next.checks.get() > 1);
			assertThat(instances.votes(3)).isFalse();
			assertThat(next.seeded).isFalse();

			next.databaseUp = true;

			DiscoveredInstances.await(() -> next.seeded);
			assertThat(instances.report(3).role()).isEqualTo(Role.PRIMARY);
		}
	}

	@Test
	void instanceWhoseInitializerFailsSaysThatItsReleaseCountsAsOlder(CapturedOutput output) throws IOException {
		try (DiscoveredInstances instances = new DiscoveredInstances("vr.application.release=1.0")) {
			instances.launch(3, (builder) -> builder.sources(NextRelease.class)
				.properties("vr.application.release=1.0-3", "vr.address=" + instances.address(3)));
			String hint = "The release '1.0-3' of this instance counts as older than '1.0'";
			DiscoveredInstances.await(() -> output.getAll().contains(hint));
			assertThat(instances.group(3).extension(GroupReadyPublisher.class).orElseThrow().obstacle()).contains(hint);
		}
	}

	record Seed() implements Command<Boolean> {
	}

	static class NextRelease {

		final AtomicInteger checks = new AtomicInteger();

		final AtomicInteger brokerChecks = new AtomicInteger();

		volatile boolean databaseUp;

		volatile boolean brokerUp;

		volatile boolean seeded;

		volatile @Nullable Throwable failureOfRunner;

		@Bean
		static Seeds seeds() {
			return new Seeds();
		}

		@Bean
		HealthIndicator databaseHealthIndicator() {
			return () -> {
				this.checks.incrementAndGet();
				return (this.databaseUp ? Health.up() : Health.down()).build();
			};
		}

		@Bean
		ReactiveHealthIndicator brokerHealthIndicator() {
			return () -> Mono.fromSupplier(() -> {
				this.brokerChecks.incrementAndGet();
				return (this.brokerUp ? Health.up() : Health.down()).build();
			});
		}

		@Bean
		ApplicationRunner runner(VrOperations vr, GroupMonitor monitor) {
			return (arguments) -> {
				DiscoveredInstances.await(() -> monitor.status().available());
				this.failureOfRunner = catchThrowable(() -> vr.execute(new Seed()));
			};
		}

		@Bean
		GroupInitializer initializer(VrOperations vr) {
			return () -> this.seeded = vr.execute(new Seed());
		}

	}

	static class Seeds {

		@ReplicatedCommand("seed")
		Boolean seed(Seed command) {
			return true;
		}

	}

}
