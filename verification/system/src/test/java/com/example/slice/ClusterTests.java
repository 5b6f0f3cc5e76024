package com.example.slice;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import com.example.slice.SliceComponents.Alarms;
import com.example.slice.SliceComponents.Bell;
import com.example.slice.SliceComponents.FindRings;
import com.example.slice.SliceComponents.Rang;
import com.example.slice.SliceComponents.Ringer;
import com.example.slice.SliceComponents.SetAlarm;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for the clock of an {@link EmbeddedVrCluster}, and for a kill with busy beans.
 */
@Tag("slow")
@Tag("thorough")
class ClusterTests {

	@Test
	void membersShareTheTimeAcrossACrash() throws InterruptedException {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
			.property("vr.locks.lease", "2s")
			.build()) {
			cluster.start();
			int first = cluster.primary();
			Instant start = vr(cluster, first).execute(new SetAlarm("daily", Duration.ofDays(1), 10));
			cluster.clock().advance(Duration.ofDays(2));
			for (int member = 0; member < cluster.size(); member++) {
				assertThat(bell(cluster, member).each).hasValue(2);
				assertThat(bell(cluster, member).one).hasValue((member == first) ? 2 : 0);
			}

			StuckBell killed = bell(cluster, first);
			killed.stuck = true;
			vr(cluster, first).execute(new SetAlarm("now", Duration.ZERO, 0));
			killed.entered.await();
			long startNanos = System.nanoTime();
			cluster.kill(first);
			assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).as("no wait for the listeners")
				.isLessThan(Duration.ofSeconds(5));
			assertThat(killed.farewell).isInstanceOf(VrException.class);

			cluster.clock().advance(Duration.ofDays(1));
			int second = cluster.primary();
			List<Rang> rings = vr(cluster, second).query(new FindRings());
			assertThat(rings).extracting(Rang::name).containsExactly("daily", "daily", "now", "daily");
			assertThat(Duration.between(start, rings.get(3).time()).toMillis())
				.isEqualTo(Duration.ofDays(3).toMillis());
			assertThat(bell(cluster, second).one.get()).isGreaterThanOrEqualTo(2);
		}
	}

	private static VrOperations vr(EmbeddedVrCluster cluster, int member) {
		return cluster.replica(member).getBean(VrOperations.class);
	}

	private static StuckBell bell(EmbeddedVrCluster cluster, int member) {
		return cluster.replica(member).getBean(StuckBell.class);
	}

	static class StuckBell implements Bell, DisposableBean {

		private final AtomicInteger one = new AtomicInteger();

		private final AtomicInteger each = new AtomicInteger();

		private final CountDownLatch entered = new CountDownLatch(2);

		private final VrOperations vr;

		private volatile boolean stuck;

		private volatile Throwable farewell;

		StuckBell(VrOperations vr) {
			this.vr = vr;
		}

		@Override
		public void notifyOne(Rang rang) {
			count(this.one);
		}

		@Override
		public void notifyEach(Rang rang) {
			count(this.each);
		}

		@SuppressWarnings("CheckReturnValue") // Waits until it is interrupted
		private void count(AtomicInteger calls) {
			calls.incrementAndGet();
			if (this.stuck) {
				this.entered.countDown();
				catchThrowable(() -> new CountDownLatch(1).await());
			}
		}

		@Override
		public void destroy() {
			this.farewell = catchThrowable(() -> this.vr.execute(new SetAlarm("farewell", Duration.ZERO, 0)));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Alarms.class, Ringer.class, StuckBell.class })
	static class Application {

	}

}
