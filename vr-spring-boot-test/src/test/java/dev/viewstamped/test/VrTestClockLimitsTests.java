package dev.viewstamped.test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.VrOperations;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests that {@link VrTestClock} fails instead of waiting forever.
 */
@VrTest(VrTestClockLimitsTests.Restless.class)
class VrTestClockLimitsTests {

	@Autowired
	private VrOperations vr;

	@Autowired
	private Restless restless;

	private VrTestClock clock;

	@BeforeEach
	void useShortTimeout(@Autowired ConfigurableApplicationContext context, @Autowired TestTime time) {
		this.clock = new VrTestClock(new GroupUnderTest(() -> List.of(context), Duration.ofMillis(500)), time);
	}

	@Test
	void timerThatNeverRestsIsReported() {
		this.vr.execute(new Spin());
		assertThatIllegalStateException().isThrownBy(() -> this.clock.advance(Duration.ofDays(1)));
	}

	@Test
	void listenerThatDoesNotReturnIsNamed() {
		this.vr.execute(new Block());
		try {
			assertThatIllegalStateException().isThrownBy(() -> this.clock.advance(Duration.ZERO))
				.withMessageContaining("Restless");
		}
		finally {
			this.restless.release();
		}
	}

	record Spin() implements Command<Void> {
	}

	record Block() implements Command<Void> {
	}

	record Blocked() {
	}

	static class Restless {

		private final CountDownLatch released = new CountDownLatch(1);

		@ReplicatedCommand
		void spin(Spin command, CommandContext context) {
			context.schedule(context.time(), command);
		}

		@ReplicatedCommand
		void block(Block command, CommandContext context) {
			context.publish(new Blocked());
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void on(Blocked event) throws InterruptedException {
			this.released.await();
		}

		void release() {
			this.released.countDown();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Application {

	}

}
