package com.example.brokers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.Launcher;
import org.awaitility.Awaitility;
import org.springframework.util.FileSystemUtils;

/**
 * The directories, JVM options and timeout that the brokers and workers share.
 */
final class Programs {

	static final Duration TIMEOUT = Duration.ofMinutes(3);

	private Programs() {
	}

	static Path emptyDirectory(String name) throws IOException {
		Path directory = Path.of("target", "programs", name).toAbsolutePath();
		FileSystemUtils.deleteRecursively(directory);
		return Files.createDirectories(directory);
	}

	/**
	 * Start a JVM with the classpath of the tests.
	 */
	static ChildProcess java(Path log, String mainClass, String... arguments) throws IOException {
		return Launcher.java("-XX:+UseSerialGC", "-Xmx512m").mainClass(mainClass).arguments(arguments).start(log);
	}

	static void await(String description, Callable<Boolean> condition) {
		Awaitility.await(description).atMost(TIMEOUT).pollInterval(Duration.ofMillis(50)).until(condition);
	}

}
