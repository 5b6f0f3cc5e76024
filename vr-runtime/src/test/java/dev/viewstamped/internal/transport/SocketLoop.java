package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Serves the sockets of all transports under test, in place of their event loops.
 */
final class SocketLoop {

	static final SocketSelector SELECTOR = new SocketSelector(new CountedBacklog());

	static {
		Thread loop = new Thread(() -> {
			while (true) {
				SELECTOR.select(TimeUnit.HOURS.toNanos(1), () -> false);
			}
		}, "test-sockets");
		loop.setDaemon(true);
		loop.start();
	}

	private SocketLoop() {
	}

	/**
	 * Return the number of sockets that the loop serves.
	 */
	static int sockets() {
		CompletableFuture<Integer> count = new CompletableFuture<>();
		SELECTOR.execute(() -> {
			try (SocketChannel probe = SocketChannel.open()) {
				probe.configureBlocking(false);
				count.complete(SELECTOR.register(probe, () -> {
				}).selector().keys().size() - 1);
			}
			catch (IOException ex) {
				count.completeExceptionally(ex);
			}
		});
		return count.join();
	}

}
