package dev.viewstamped.embedded;

import java.time.Duration;
import java.util.Optional;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/**
 * Tests a release that has deleted a migration with a backup from before that migration.
 */
@Tag("slow")
@Timeout(120)
class MissingMigrationTests {

	@Test
	void restoredMapIsNotServedAndHealthNamesTheMigration() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
			.size(1)
			.property("vr.application.level", 1)
			.property("vr.restore.from", "src/test/resources/backups/orders-1.4.vrbackup")
			.build()) {
			cluster.start();
			Orders orders = cluster.replica(0).getBean(Orders.class);
			assertThatException().isThrownBy(() -> orders.findCents("o1"))
				.withMessageContainingAll("'orders'", "'to-cents'");
			assertThat(orders.addNote("new")).isEqualTo(1);
			HealthIndicator indicator = cluster.replica(0).getBean("vrHealthIndicator", HealthIndicator.class);
			assertThat(indicator.health()).extracting(Health::getStatus).isEqualTo(Status.OUT_OF_SERVICE);
			// A health check waits only briefly for the replica to name the migration
			await().atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(String.valueOf(indicator.health())).startsWith("OUT_OF_SERVICE")
					.contains("its migration 'to-cents' has not run"));
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Orders.class)
	static class Application {

	}

	static class Orders {

		private final ReplicatedMap<String, Price> orders;

		private final ReplicatedMap<String, String> notes;

		Orders(ReplicatedState state) {
			this.orders = state.map("orders", String.class, Price.class).requireMigration("to-cents", 1);
			this.notes = state.map("notes", String.class, String.class);
		}

		@ReplicatedQuery("orders.cents")
		public Optional<Long> findCents(String id) {
			return Optional.ofNullable(this.orders.get(id)).map(Price::cents);
		}

		@ReplicatedCommand("notes.add")
		public long addNote(String text) {
			this.notes.put(text, text);
			return this.notes.size();
		}

	}

	record Price(long cents) {

	}

}
