package dev.viewstamped.internal.feature.leader;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for leadership transfer among three application instances.
 */
@Tag("slow")
@Tag("thorough")
class LeaderElectionIntegrationTests {

	private static final BlockingQueue<Event> EVENTS = new LinkedBlockingQueue<>();

	@Test
	void stoppedInstanceTransfersLeadershipImmediately() throws InterruptedException {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
			.property("vr.locks.lease", "10m")
			.timeout(Duration.ofSeconds(60))
			.build()) {
			cluster.start();
			Event first = EVENTS.poll(60, TimeUnit.SECONDS);
			int leader = IntStream.range(0, cluster.size())
				.filter((memberId) -> cluster.replica(memberId).getBean(Worker.class) == first.worker())
				.findFirst()
				.orElseThrow();
			cluster.replica(leader).close();
			assertThat(EVENTS.poll(60, TimeUnit.SECONDS)).isEqualTo(new Event(first.worker(), 0));
			Event second = EVENTS.poll(60, TimeUnit.SECONDS);
			assertThat(second.worker()).isNotSameAs(first.worker());
			assertThat(second.fencingToken()).isGreaterThan(first.fencingToken());
			assertThat(EVENTS).isEmpty();
		}
	}

	/**
	 * Records that a worker started or, if the token is 0, that it stopped.
	 */
	record Event(Worker worker, long fencingToken) {

	}

	static class Worker implements LeaderLifecycle {

		@Override
		public void start(long fencingToken) {
			EVENTS.add(new Event(this, fencingToken));
		}

		@Override
		public void stop() {
			EVENTS.add(new Event(this, 0));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Worker.class)
	static class Application {

	}

}
