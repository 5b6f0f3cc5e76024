package dev.viewstamped.faults;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A child process that runs a {@link Program} and exits when this process does.
 */
final class LocalProcess {

	private static final long GRACE_SECONDS = 60;

	private final String name;

	private final Path log;

	private final Process process;

	/**
	 * Start a process.
	 * @param program the program to run
	 * @param name the name of the process
	 * @param localhost the address to which the process resolves {@code localhost}
	 * @param log the log file
	 * @param arguments the application properties
	 */
	LocalProcess(Program program, String name, String localhost, Path log, List<String> arguments) throws IOException {
		this.name = name;
		this.log = log;
		Path hosts = log.resolveSibling(name + ".hosts");
		Files.writeString(hosts, localhost + " localhost " + InetAddress.getLocalHost().getHostName() + "\n");
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		command.addAll(program.jvmOptions());
		command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UnlockDiagnosticVMOptions",
				"-XX:-BytecodeVerificationRemote", "-Djdk.net.hosts.file=" + hosts, "-cp", program.classPath(),
				Program.class.getName(), program.application().getName()));
		command.addAll(arguments);
		ProcessBuilder builder = new ProcessBuilder(command);
		builder.environment().putAll(program.environment());
		this.process = builder.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
			.start();
	}

	/**
	 * Check that the process has not exited unexpectedly.
	 */
	void checkAlive() {
		if (!this.process.isAlive()) {
			throw new IllegalStateException(this + " exited with " + this.process.exitValue());
		}
	}

	/** Stop the process with SIGTERM. */
	void stop() throws InterruptedException {
		// Process.destroy() would also close the input, at which the program halts
		this.process.toHandle().destroy();
		if (!this.process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS)) {
			throw new IllegalStateException(this + " did not stop");
		}
	}

	/** Kill the process with SIGKILL. */
	void kill() {
		this.process.destroyForcibly();
		this.process.onExit().join();
	}

	/**
	 * Send a signal: {@code STOP}, {@code CONT}, or {@code QUIT} for a thread dump in the
	 * log.
	 */
	void signal(String signal) throws IOException, InterruptedException {
		int exit = new ProcessBuilder("kill", "-" + signal, Long.toString(this.process.pid())).inheritIO()
			.start()
			.waitFor();
		if (exit != 0) {
			throw new IllegalStateException("kill -" + signal + " of " + this + " exited with " + exit);
		}
	}

	/**
	 * Let the process run for only 5 of every 100 ms, as a CPU limit would.
	 * @return the process that throttles it until its input is closed
	 */
	Process throttle() throws IOException {
		String script = "while kill -STOP $0; do sleep 0.095; kill -CONT $0; sleep 0.004; done & cat; kill $!; wait; kill -CONT $0";
		return new ProcessBuilder("sh", "-c", script, Long.toString(this.process.pid())).start();
	}

	/**
	 * Return the size of all objects that survive a full collection.
	 */
	long liveHeapBytes() throws IOException {
		Process jcmd = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
				Long.toString(this.process.pid()), "GC.class_histogram")
			.redirectErrorStream(true)
			.start();
		String histogram = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		Matcher total = Pattern.compile("(?m)^Total +\\d+ +(\\d+)").matcher(histogram);
		if (!total.find()) {
			throw new IllegalStateException("jcmd gave no histogram of " + this + ": " + histogram);
		}
		return Long.parseLong(total.group(1));
	}

	/**
	 * Wait for the process to exit by itself.
	 * @return the exit code
	 */
	int awaitExit() {
		return this.process.onExit().orTimeout(5, TimeUnit.MINUTES).join().exitValue();
	}

	String readLog() throws IOException {
		return Files.readString(this.log);
	}

	@Override
	public String toString() {
		return this.name + " (log " + this.log + ")";
	}

}
