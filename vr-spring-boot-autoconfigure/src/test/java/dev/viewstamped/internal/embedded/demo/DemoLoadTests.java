package dev.viewstamped.internal.embedded.demo;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicLong;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DemoLoadTests {

	@Test
	void stopsByItself() {
		AtomicLong nanos = new AtomicLong();
		ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(1);
		try {
			DemoLoad load = new DemoLoad(List::of, scheduler, nanos::get);
			load.start();
			load.start();
			assertThat(load.remaining()).isEqualTo(DemoLoad.DURATION);
			nanos.set(DemoLoad.DURATION.toNanos());
			Awaitility.await()
				.atMost(Duration.ofSeconds(60))
				.until(() -> scheduler.getActiveCount() == 0 && scheduler.getQueue().isEmpty());
			assertThat(load.remaining()).isZero();
		}
		finally {
			scheduler.shutdownNow();
		}
	}

}
