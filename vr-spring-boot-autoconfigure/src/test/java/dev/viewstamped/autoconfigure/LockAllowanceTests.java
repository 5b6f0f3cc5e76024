package dev.viewstamped.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.group.ReplicaGroup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests the share that waiters for locks have of the requests that may wait.
 */
@Timeout(60)
class LockAllowanceTests {

	private static final int ALLOWANCE = 12;

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
		.withUserConfiguration(Pings.class);

	@Test
	void crowdAtOneLockTakesHalfOfTheAllowanceAndOnlyWaitersAreRefused() {
		this.runner.run((context) -> {
			ReplicatedLocks locks = context.getBean(ReplicatedLocks.class);
			context.getBean(ReplicaGroup.class).template().waitingRequests().limitTo(ALLOWANCE, () -> 100);
			try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
				List<Future<Boolean>> crowd;
				try (HeldLock stock = locks.lock("stock"); HeldLock taken = locks.lock("taken")) {
					crowd = Stream.generate(() -> threads.submit(() -> passes(locks, stock.name())))
						.limit(ALLOWANCE / 2 + 1)
						.toList();
					await().until(() -> crowd.stream().anyMatch(Future::isDone));
					for (int i = 0; i < ALLOWANCE; i++) {
						assertThat(passes(locks, stock.name())).isFalse();
					}
					assertThat(context.getBean(VrOperations.class).execute(new Ping())).isTrue();
					assertThat(passes(locks, "free")).isTrue();
					assertThat(locks.tryLock(stock.name(), Duration.ZERO)).isNull();
					assertThatExceptionOfType(CommandRejectedException.class)
						.isThrownBy(() -> locks.tryLock(taken.name(), Duration.ofMinutes(1)))
						.matches((ex) -> ex.getReason() == CommandRejectedException.Reason.BUSY)
						.withMessageContaining("6 requests already wait for locks");
				}
				await().until(() -> crowd.stream().allMatch(Future::isDone));
				assertThat(crowd).filteredOn(Future::resultNow).hasSize(ALLOWANCE / 2);
			}
			try (HeldLock stock = locks.lock("stock")) {
				assertThat(locks.tryLock(stock.name(), Duration.ofMillis(200))).as("there is room again").isNull();
			}
		});
	}

	private static boolean passes(ReplicatedLocks locks, String name) throws InterruptedException {
		try (HeldLock lock = locks.lock(name)) {
			return lock.isHeld();
		}
		catch (CommandRejectedException _) {
			return false;
		}
	}

	record Ping() implements Command<Boolean> {
	}

	static class Pings {

		@ReplicatedCommand
		boolean ping(Ping command) {
			return true;
		}

	}

}
