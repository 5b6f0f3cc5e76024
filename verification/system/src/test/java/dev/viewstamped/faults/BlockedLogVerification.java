package dev.viewstamped.faults;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.PipedOutput;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Stops reading the standard output of one of three members.
 */
class BlockedLogVerification extends AbstractRegisterVerification {

	private static final Duration FAILOVER = Duration.ofSeconds(10);

	@Test
	void backupWhoseOutputIsBlockedReplacesAKilledPrimary() throws Exception {
		PipedOutput output = startWithPipeAt(1);
		try (CheckedWriter writer = new CheckedWriter(3)) {
			output.block();
			// This request also holds the lock of the appender
			Future<?> request = this.threads.submit(() -> send(1, "/log"));
			TimeUnit.SECONDS.sleep(1);
			kill(0);
			assertServes(1, "/time");
			assertThat(request).as("the application's own log call").isNotDone();
			output.unblock();
			await("the queued lines are written", () -> output.contains("role primary"));
			writer.checkAt(1, 2);
		}
	}

	private PipedOutput startWithPipeAt(int piped) throws Exception {
		PipedOutput output = new PipedOutput(this.folder.resolve("process-" + piped + ".log"), this.threads);
		for (int id = 0; id < 3; id++) {
			start(StarterPrograms.of(ProbeApplication.class, "256m"), id,
					List.of("--vr.members=" + String.join(",", addresses(IntStream.range(0, 3)))));
		}
		awaitNormal(3);
		await("the start has ended", () -> output.contains("Started "));
		if (!GroupDriver.isPrimary(0)) {
			await("member 0 is the primary", () -> {
				send(0, "/actuator/vr/leadership-transfer");
				return GroupDriver.isPrimary(0);
			});
		}
		return output;
	}

	private void assertServes(int id, String path) {
		long start = System.nanoTime();
		await("member " + id + " serves", () -> send(id, path).status() == 200);
		Duration took = Duration.ofNanos(System.nanoTime() - start);
		System.out.printf("The failover took %d ms%n", took.toMillis());
		assertThat(took).isLessThan(FAILOVER);
	}

	@Override
	String logDirectory() {
		return "blocked-log";
	}

}
