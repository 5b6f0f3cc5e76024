package dev.viewstamped.internal.feature.lock;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a shutdown while an outbox listener and a leader bean ignore interrupts.
 */
@Tag("slow")
@Tag("thorough")
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class StuckShutdownTests {

	@Test
	void shutdownDoesNotAlsoWaitForTheirLocks(CapturedOutput output) throws InterruptedException {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
			.size(1)
			.property("spring.lifecycle.timeout-per-shutdown-phase", "1s")
			.build()) {
			cluster.start();
			Stuck stuck = cluster.replica(0).getBean(Stuck.class);
			cluster.replica(0).getBean(VrOperations.class).execute(new Announce());
			stuck.running.await();
			cluster.stop(0);
			stuck.released.complete(null);
		}
		assertThat(output).contains("The leader beans did not stop")
			.doesNotContain("still uses the locks")
			.contains("has not returned in time for the shutdown");
	}

	record Announce() implements Command<Void> {
	}

	record Announced(String text) {
	}

	static class Announcer {

		@ReplicatedCommand("announce")
		void announce(Announce command, CommandContext context) {
			context.publish(new Announced("a"));
		}

	}

	static class Stuck implements LeaderLifecycle {

		private final CountDownLatch running = new CountDownLatch(2);

		private final CompletableFuture<Void> released = new CompletableFuture<>();

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "stuck")
		void on(Announced event) {
			this.running.countDown();
			this.released.join();
		}

		@Override
		public void start(long fencingToken) {
			this.running.countDown();
		}

		@Override
		public void stop() {
			this.released.join();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Announcer.class, Stuck.class })
	static class Application {

	}

}
