package dev.viewstamped;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * A process that a {@link Launcher} has started. It does not outlive this JVM, and each
 * failure quotes the end of its log.
 */
public final class ChildProcess {

	/** Longer than {@code vr.drain.timeout} plus Spring's grace period for requests. */
	private static final Duration GRACE_PERIOD = Duration.ofMinutes(1);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

	private static final int QUOTED_CHARACTERS = 20_000;

	private final Process process;

	private final Path log;

	ChildProcess(Process process, Path log) throws IOException {
		this.process = process;
		this.log = log;
		Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
		// If this JVM is killed, no hook runs, but the input of the watchdog ends
		Process watchdog = shell("read line; kill -KILL $0");
		process.onExit().thenRun(watchdog::destroyForcibly);
	}

	public long pid() {
		return this.process.pid();
	}

	public boolean isAlive() {
		return this.process.isAlive();
	}

	public void checkAlive() {
		if (!isAlive()) {
			throw failure("exited with " + this.process.exitValue(), null);
		}
	}

	/** Wait until a probe succeeds, and fail as soon as the process exits. */
	public void awaitReady(Duration timeout, Probe probe) {
		long startNanos = System.nanoTime();
		IOException lastFailure = null;
		while (System.nanoTime() - startNanos < timeout.toNanos()) {
			checkAlive();
			try {
				if (probe.isReady()) {
					return;
				}
			}
			catch (IOException ex) {
				lastFailure = ex;
			}
			LockSupport.parkNanos(POLL_INTERVAL.toNanos());
			if (Thread.currentThread().isInterrupted()) {
				throw failure("was not ready when the test was interrupted", lastFailure);
			}
		}
		throw failure("was not ready within " + timeout, lastFailure);
	}

	public void awaitPort(Duration timeout, int port) {
		awaitReady(timeout, () -> {
			try (Socket socket = new Socket("localhost", port)) {
				return socket.isConnected();
			}
		});
	}

	/** Wait for the process to exit, and return its exit code. */
	public int awaitExit(Duration timeout) {
		this.process.onExit().completeOnTimeout(this.process, timeout.toMillis(), TimeUnit.MILLISECONDS).join();
		if (isAlive()) {
			throw failure("did not exit within " + timeout, null);
		}
		return this.process.exitValue();
	}

	/** Send SIGTERM, without waiting. */
	public void terminate() {
		this.process.destroy();
	}

	/** Send SIGTERM, and wait for the process to exit. */
	public void stop() {
		stop(GRACE_PERIOD);
	}

	public void stop(Duration timeout) {
		terminate();
		awaitExit(timeout);
	}

	/** Send SIGKILL to the process and its descendants, and wait for it to exit. */
	public void kill() {
		if (isAlive()) {
			this.process.descendants().forEach(ProcessHandle::destroyForcibly);
			killTogether(List.of(this));
		}
	}

	/** Send SIGKILL to several processes before waiting for any of them. */
	public static void killTogether(List<ChildProcess> children) {
		children.forEach((child) -> child.process.destroyForcibly());
		children.forEach((child) -> child.process.onExit().join());
	}

	/**
	 * Send a signal: {@code STOP}, {@code CONT}, or {@code QUIT} for a thread dump in the
	 * log.
	 */
	public void signal(String signal) throws IOException, InterruptedException {
		if (shell("kill -" + signal + " $0").waitFor() != 0) {
			throw failure("could not be sent SIG" + signal, null);
		}
	}

	/**
	 * Let the process run for only 5 of every 100 ms, as a CPU limit would.
	 * @return the process that throttles it until its input is closed
	 */
	public Process throttle() throws IOException {
		return shell("while kill -STOP $0; do sleep 0.095; kill -CONT $0; sleep 0.004; done & "
				+ "cat; kill $!; wait; kill -CONT $0");
	}

	/** Return the size of all objects that survive a full collection. */
	public long liveHeapBytes() throws IOException {
		Process jcmd = new ProcessBuilder(Launcher.jdkTool("jcmd"), Long.toString(pid()), "GC.class_histogram")
			.redirectErrorStream(true)
			.start();
		String histogram = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		Matcher total = Pattern.compile("(?m)^Total +\\d+ +(\\d+)").matcher(histogram);
		if (!total.find()) {
			throw failure("gave no histogram: " + histogram, null);
		}
		return Long.parseLong(total.group(1));
	}

	public String readLog() {
		try {
			// Unlike Files.readString, this accepts a character that is half written
			return new String(Files.readAllBytes(this.log), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Start a script in which {@code $0} is the ID of the process. */
	private Process shell(String script) throws IOException {
		return new ProcessBuilder("sh", "-c", script, Long.toString(pid())).start();
	}

	private IllegalStateException failure(String problem, @Nullable Exception cause) {
		// Reading a named pipe would block
		String output = Files.isRegularFile(this.log) ? readLog() : "";
		String end = output.substring(Math.max(0, output.length() - QUOTED_CHARACTERS));
		return new IllegalStateException("The " + this + " " + problem + ". Its log ends with:\n" + end, cause);
	}

	@Override
	public String toString() {
		return "process " + pid() + " (log " + this.log + ")";
	}

	/** A check of readiness, which is repeated after an {@link IOException}. */
	public interface Probe {

		boolean isReady() throws IOException;

	}

}
