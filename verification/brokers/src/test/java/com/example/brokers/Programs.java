package com.example.brokers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import dev.viewstamped.FreePorts;
import org.awaitility.Awaitility;
import org.springframework.util.FileSystemUtils;

/**
 * Starts the processes of a test, whose files are kept below {@code target/programs}.
 */
final class Programs {

	private Programs() {
	}

	static Path emptyDirectory(String name) throws IOException {
		Path directory = Path.of("target", "programs", name).toAbsolutePath();
		FileSystemUtils.deleteRecursively(directory);
		return Files.createDirectories(directory);
	}

	static int freePorts(int from, int count) {
		try {
			return FreePorts.find(from, count);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Start a JVM with the classpath of the tests.
	 */
	static Process java(Path log, String... arguments) throws IOException {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
						"-XX:+UseSerialGC", "-Xmx512m", "-cp", System.getProperty("java.class.path")));
		command.addAll(List.of(arguments));
		return start(new ProcessBuilder(command), log);
	}

	static Process start(ProcessBuilder builder, Path log) throws IOException {
		return builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
	}

	static void kill(Process process) {
		process.descendants().forEach(ProcessHandle::destroyForcibly);
		process.destroyForcibly().onExit().join();
	}

	static void awaitPort(Process process, int port, Path log) {
		await("port " + port + " is open", () -> {
			if (!process.isAlive()) {
				throw new IllegalStateException("The process has exited: " + Files.readString(log));
			}
			try (Socket socket = new Socket("localhost", port)) {
				return socket.isConnected();
			}
			catch (IOException ex) {
				return false;
			}
		});
	}

	static void await(String description, Callable<Boolean> condition) {
		Awaitility.await(description)
			.atMost(Duration.ofMinutes(3))
			.pollInterval(Duration.ofMillis(50))
			.until(condition);
	}

}
