package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.internal.transport.websocket.ByteSocket;

/**
 * A single attempt to open a WebSocket to a replica. It connects and performs the TLS and
 * WebSocket handshakes on a thread of its own, because all of them block. Each attempt
 * resolves the host name again.
 */
final class ConnectAttempt {

	private final TransportContext context;

	private final URI endpoint;

	private final OutboundSocket socket;

	private final long startedNanos;

	private final CompletableFuture<ByteSocket> upgraded = new CompletableFuture<>();

	ConnectAttempt(TransportContext context, URI endpoint) throws IOException {
		this.context = context;
		this.endpoint = endpoint;
		this.startedNanos = context.nanoTime();
		this.socket = new OutboundSocket(context, endpoint);
	}

	/**
	 * Start the attempt.
	 * @param timeout the timeout for the TCP connect only. The handshakes can block until
	 * the attempt is abandoned
	 */
	void start(Duration timeout) {
		this.context.thread("connect", () -> {
			try {
				this.upgraded.complete(upgrade(timeout));
			}
			catch (ConnectFailedException ex) {
				this.upgraded.completeExceptionally(ex);
			}
			catch (IOException | RuntimeException | OutOfMemoryError ex) {
				this.upgraded.completeExceptionally(this.socket.explain("WebSocket upgrade", ex));
			}
		}).start();
	}

	private ByteSocket upgrade(Duration timeout) throws IOException, ConnectFailedException {
		ByteSocket connected = this.socket.connect((int) timeout.toMillis());
		WebSocketUpgrade upgrade = new WebSocketUpgrade(this.endpoint, this.context.random());
		connected.write(upgrade.request());
		upgrade.readResponse(connected::read);
		return connected;
	}

	URI endpoint() {
		return this.endpoint;
	}

	Duration age() {
		return Duration.ofNanos(this.context.nanoTime() - this.startedNanos);
	}

	/**
	 * Return a future for the socket, which fails with a {@link ConnectFailedException}.
	 */
	CompletableFuture<ByteSocket> upgraded() {
		return this.upgraded;
	}

	/**
	 * Return whether the remote machine has accepted the connection, but its server has
	 * not answered yet.
	 */
	boolean isQueued() {
		return this.socket.hasConnected() && !this.upgraded.isDone();
	}

	/**
	 * Close the socket, whatever stage it has reached. Does not block.
	 */
	void abandon() {
		this.socket.close();
	}

}
