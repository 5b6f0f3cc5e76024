package dev.viewstamped.benchmark.run;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.viewstamped.benchmark.LoadAgent;

/**
 * A child process of the benchmark. It reads its standard input, so it exits when this
 * process does. Signals are sent through its process handle, so that its output can still
 * be read to the end.
 */
final class Child implements AutoCloseable {

	private static final String ENDED = "ended";

	private final Process process;

	private final Path log;

	private final PrintWriter in;

	private final BlockingQueue<String> said = new LinkedBlockingQueue<>();

	/**
	 * Start a process.
	 * @param command the command line
	 * @param log the file for any output that is not addressed to the benchmark
	 * @throws IOException if the process cannot be started
	 */
	Child(List<String> command, Path log) throws IOException {
		this.log = log;
		this.process = new ProcessBuilder(command).redirectErrorStream(true).start();
		this.in = new PrintWriter(this.process.outputWriter(StandardCharsets.UTF_8), true);
		Thread thread = new Thread(this::listen, "child-" + this.process.pid());
		thread.setDaemon(true);
		thread.start();
	}

	private void listen() {
		try (BufferedReader out = this.process.inputReader(StandardCharsets.UTF_8);
				PrintWriter rest = new PrintWriter(Files.newBufferedWriter(this.log), true)) {
			for (String line = out.readLine(); line != null; line = out.readLine()) {
				if (line.startsWith(LoadAgent.PREFIX)) {
					this.said.add(line.substring(LoadAgent.PREFIX.length()));
				}
				else {
					rest.println(line);
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		finally {
			this.said.add(ENDED);
		}
	}

	long pid() {
		return this.process.pid();
	}

	/**
	 * Return the IDs of this process and of those that it started.
	 */
	Stream<Long> pids() {
		return Stream.concat(Stream.of(pid()), this.process.descendants().map(ProcessHandle::pid));
	}

	void checkAlive() {
		if (!this.process.isAlive()) {
			throw new IllegalStateException(
					"Process %d exited with %d; its log is %s".formatted(pid(), this.process.exitValue(), this.log));
		}
	}

	void tell(String line) {
		this.in.println(line);
	}

	/**
	 * Wait for a line of output.
	 * @param word the expected start of the line
	 * @param timeoutSeconds how long to wait
	 * @return the rest of the line
	 */
	String await(String word, int timeoutSeconds) throws InterruptedException {
		return await(word, timeoutSeconds, () -> {
		});
	}

	/**
	 * Wait for a line of output, and run a check after every second of silence.
	 */
	String await(String word, int timeoutSeconds, Runnable check) throws InterruptedException {
		String line = null;
		for (int second = 0; line == null && second < timeoutSeconds; second++) {
			line = this.said.poll(1, TimeUnit.SECONDS);
			if (line == null) {
				check.run();
			}
		}
		if (line == null || !line.startsWith(word)) {
			throw new IllegalStateException("Process %d printed '%s' instead of '%s'; its log is %s".formatted(pid(),
					(line != null) ? line : "nothing", word, this.log));
		}
		return line.substring(word.length()).strip();
	}

	void kill() {
		this.process.toHandle().destroyForcibly();
	}

	/**
	 * Suspend the process. Requires a system that supports SIGSTOP.
	 */
	void freeze() throws InterruptedException {
		signal("-STOP");
	}

	void resume() throws InterruptedException {
		signal("-CONT");
	}

	private void signal(String option) throws InterruptedException {
		try {
			int exit = new ProcessBuilder("kill", option, Long.toString(pid())).inheritIO().start().waitFor();
			if (exit != 0) {
				throw new IllegalStateException("kill " + option + " " + pid() + " exited with " + exit);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Stop the process gracefully, and wait until it has exited.
	 */
	void stop() {
		terminate();
		this.process.onExit().join();
	}

	void terminate() {
		this.process.toHandle().destroy();
	}

	@Override
	public void close() {
		List<ProcessHandle> descendants = this.process.descendants().toList();
		kill();
		descendants.forEach(ProcessHandle::destroyForcibly);
		this.process.onExit().join();
	}

}
