package dev.viewstamped.embedded;

import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for {@link EmbeddedVrCluster#kill}, with lazily initialized beans.
 */
@Tag("slow")
@Tag("thorough")
class KillTests {

	@Test
	void killStopsNoBeanAndLeavesNoLeaderThreadOrPort() throws InterruptedException {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
			.size(2)
			.property("spring.main.lazy-initialization", true)
			.build()) {
			cluster.start();
			assertThat(cluster.status(cluster.primary()).isPrimary()).isTrue();
			Leader first = cluster.replica(0).getBean(Leader.class);
			Leader second = cluster.replica(1).getBean(Leader.class);
			Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> first.hasLed() || second.hasLed());
			int member = first.hasLed() ? 0 : 1;
			Leader leader = first.hasLed() ? first : second;
			Worker killed = cluster.replica(member).getBean(Worker.class);
			Worker survivor = cluster.replica(1 - member).getBean(Worker.class);
			int port = URI.create(cluster.baseUrl(member)).getPort();
			long startNanos = System.nanoTime();
			cluster.kill(member);
			assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).as("no wait for a failure timeout")
				.isLessThan(Duration.ofSeconds(5));
			assertThatIOException().isThrownBy(() -> new Socket("localhost", port).close());
			for (Thread thread : leader.threads) {
				thread.join(60_000);
				assertThat(thread.isAlive()).isFalse();
			}
			assertThat(leader.stopped).isFalse();
			assertThat(killed.isRunning()).isTrue();
			cluster.stop(1 - member);
			assertThat(survivor.isRunning()).isFalse();
		}
	}

	static class Leader implements LeaderLifecycle {

		private final List<Thread> threads = new CopyOnWriteArrayList<>();

		private volatile boolean stopped;

		@Override
		public void start(long fencingToken) {
			this.threads.add(Thread.currentThread());
		}

		@Override
		public void stop() {
			this.stopped = true;
		}

		private boolean hasLed() {
			return !this.threads.isEmpty();
		}

	}

	static class Worker implements SmartLifecycle {

		private volatile boolean running;

		@Override
		public void start() {
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Leader.class, Worker.class })
	static class Application {

	}

}
