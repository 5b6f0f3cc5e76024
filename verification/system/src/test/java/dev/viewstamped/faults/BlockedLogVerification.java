package dev.viewstamped.faults;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Stops reading the standard output of one of three members.
 */
class BlockedLogVerification extends AbstractRegisterVerification {

	private static final Duration FAILOVER = Duration.ofSeconds(10);

	@Test
	void backupWhoseOutputIsBlockedReplacesAKilledPrimary() throws Exception {
		Output output = startWithPipeAt(1);
		try (CheckedWriter writer = new CheckedWriter(3)) {
			output.block();
			// This request also holds the lock of the appender
			Future<?> request = this.threads.submit(() -> send(1, "/log"));
			TimeUnit.SECONDS.sleep(1);
			kill(0);
			assertServes(1, "/time");
			assertThat(request).as("the application's own log call").isNotDone();
			output.blocked = false;
			await("the queued lines are written", () -> output.text.indexOf("role primary") >= 0);
			writer.checkAt(1, 2);
		}
	}

	@Test
	void primaryWhoseHandlerIsStuckInALogCallIsReplaced() throws Exception {
		Output output = startWithPipeAt(0);
		try (CheckedWriter writer = new CheckedWriter(3)) {
			await("the handler runs on the loop", () -> {
				IntStream.range(0, 50).forEach((i) -> send(1, "/time"));
				send(1, "/time?logs=true");
				return output.text.indexOf("A handler logs on vr-loop") >= 0;
			});
			IntStream.range(0, 200).forEach((i) -> send(1, "/time"));
			output.block();
			assertServes(1, "/time?logs=true");
			assertThat(GroupDriver.isPrimary(1)).as("member 1 is the primary").isTrue();
			output.blocked = false;
			writer.checkAt(0, 1, 2);
		}
	}

	private Output startWithPipeAt(int piped) throws Exception {
		Path pipe = this.folder.resolve("process-" + piped + ".log");
		assertThat(new ProcessBuilder("mkfifo", pipe.toString()).inheritIO().start().waitFor()).isZero();
		Output output = new Output(pipe);
		this.threads.submit(output::read);
		for (int id = 0; id < 3; id++) {
			start(StarterPrograms.of(ProbeApplication.class, "256m"), id,
					List.of("--vr.members=" + String.join(",", addresses(IntStream.range(0, 3)))));
		}
		awaitNormal(3);
		await("the start has ended", () -> output.text.indexOf("Started ") >= 0);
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

	/**
	 * The reading end of the named pipe to which a process writes.
	 */
	private final class Output {

		private final Path pipe;

		private final StringBuffer text = new StringBuffer();

		private volatile boolean blocked;

		Output(Path pipe) {
			this.pipe = pipe;
		}

		Void read() throws IOException, InterruptedException {
			try (RandomAccessFile in = new RandomAccessFile(this.pipe.toFile(), "r")) {
				byte[] buffer = new byte[4096];
				for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
					this.text.append(new String(buffer, 0, length, StandardCharsets.UTF_8));
					while (this.blocked) {
						TimeUnit.MILLISECONDS.sleep(10);
					}
				}
			}
			return null;
		}

		/**
		 * Stop reading, and fill the pipe.
		 */
		void block() throws InterruptedException {
			this.blocked = true;
			BlockedLogVerification.this.threads.submit(() -> {
				byte[] filler = new byte[1 << 21];
				Arrays.fill(filler, (byte) '\n');
				try (RandomAccessFile out = new RandomAccessFile(this.pipe.toFile(), "rw")) {
					out.write(filler);
				}
				return null;
			});
			TimeUnit.SECONDS.sleep(1);
		}

	}

}
