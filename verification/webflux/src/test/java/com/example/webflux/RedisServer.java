package com.example.webflux;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import static org.awaitility.Awaitility.await;

/** The installed {@code redis-server}, on a free port. */
record RedisServer(Process process, int port) implements AutoCloseable {

	private static final String PROGRAM = "/usr/bin/redis-server";

	static boolean isInstalled() {
		return Files.isExecutable(Path.of(PROGRAM));
	}

	static RedisServer start() throws IOException {
		int port;
		try (ServerSocket free = new ServerSocket(0)) {
			port = free.getLocalPort();
		}
		Process process = new ProcessBuilder(PROGRAM, "--port", String.valueOf(port), "--bind", "127.0.0.1", "--save",
				"")
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.start();
		await().atMost(Duration.ofMinutes(1))
			.ignoreExceptions()
			.untilAsserted(() -> new Socket("127.0.0.1", port).close());
		return new RedisServer(process, port);
	}

	@Override
	public void close() {
		this.process.destroy();
	}

}
