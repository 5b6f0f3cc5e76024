package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.URI;

import dev.viewstamped.internal.transport.websocket.ByteSocket;

/**
 * A single attempt to connect to a replica. Opens the socket and performs the TLS and
 * WebSocket handshakes, all of which block. Each attempt resolves the host name again.
 */
final class ConnectAttempt {

	private final TransportContext context;

	private final OutboundConnection connection;

	private final URI endpoint;

	private final OutboundSocket socket;

	ConnectAttempt(TransportContext context, OutboundConnection connection, URI base) throws IOException {
		this.context = context;
		this.connection = connection;
		String path = connection.role().isMember() ? "peer" : "client";
		this.endpoint = URI.create(base + (base.toString().endsWith("/") ? "" : "/") + path);
		this.socket = new OutboundSocket(context, this.endpoint);
	}

	/**
	 * Connect, and block until the connection closes. Reports any failure to the
	 * connection.
	 */
	void run(int timeoutMillis) {
		try {
			DirectFrameSocket opened = open(timeoutMillis);
			opened.start();
			opened.awaitClosed();
		}
		catch (ConnectFailedException ex) {
			this.connection.fail(ex);
		}
		catch (IOException | RuntimeException ex) {
			this.connection.fail(this.socket.explain("WebSocket upgrade", ex));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private DirectFrameSocket open(int timeoutMillis) throws IOException, ConnectFailedException {
		ByteSocket connected = this.socket.connect(timeoutMillis);
		WebSocketUpgrade upgrade = new WebSocketUpgrade(this.endpoint, this.context.random());
		connected.write(upgrade.request());
		upgrade.readResponse(connected::read);
		return new DirectFrameSocket(this.context, this.connection, connected, this.context.random(),
				this.endpoint.toString());
	}

	/**
	 * Abort the attempt, whatever stage it has reached. Does not block.
	 */
	void abandon() {
		this.socket.close();
	}

}
