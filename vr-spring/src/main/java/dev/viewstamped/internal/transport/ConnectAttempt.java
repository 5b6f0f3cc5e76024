package dev.viewstamped.internal.transport;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.security.NoSuchAlgorithmException;
import java.util.Locale;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

import dev.viewstamped.internal.transport.websocket.ByteSocket;
import dev.viewstamped.internal.transport.websocket.ChannelSocket;
import dev.viewstamped.internal.transport.websocket.TlsSocket;
import org.jspecify.annotations.Nullable;

/**
 * A single attempt to connect to a replica. Opens the socket and performs the TLS and
 * WebSocket handshakes, all of which block. Each attempt resolves the host name again.
 */
final class ConnectAttempt {

	private static final int DEFAULT_PORT = 80;

	private static final int DEFAULT_TLS_PORT = 443;

	private final TransportContext context;

	private final OutboundConnection connection;

	private final URI endpoint;

	private final boolean secure;

	private final ChannelSocket socket;

	ConnectAttempt(TransportContext context, OutboundConnection connection, URI base) throws IOException {
		this.context = context;
		this.connection = connection;
		String path = connection.role().isMember() ? "peer" : "client";
		this.endpoint = URI.create(base + (base.toString().endsWith("/") ? "" : "/") + path);
		this.secure = "wss".equals(base.getScheme());
		this.socket = new ChannelSocket(SocketChannel.open(), ChannelSocket.EMPTY, Runnable::run);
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
			this.connection.fail(explain(ex));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private DirectFrameSocket open(int timeoutMillis) throws IOException, ConnectFailedException {
		HostAndPort address = HostAndPort.of(this.endpoint);
		int port = (address.port() != -1) ? address.port() : this.secure ? DEFAULT_TLS_PORT : DEFAULT_PORT;
		Socket tcp = this.socket.channel().socket();
		tcp.setTcpNoDelay(true);
		tcp.setKeepAlive(true);
		tcp.connect(new InetSocketAddress(address.host(), port), timeoutMillis);
		ByteSocket connected = this.secure ? secured(address.host(), port) : this.socket;
		WebSocketUpgrade upgrade = new WebSocketUpgrade(this.endpoint, this.context.random());
		connected.write(upgrade.request());
		upgrade.readResponse(connected::read);
		return new DirectFrameSocket(this.context, this.connection, connected, this.context.random(),
				this.endpoint.toString());
	}

	private TlsSocket secured(String host, int port) throws IOException {
		SSLEngine engine = sslContext().createSSLEngine(host, port);
		engine.setUseClientMode(true);
		SSLParameters parameters = engine.getSSLParameters();
		parameters.setEndpointIdentificationAlgorithm("HTTPS");
		engine.setSSLParameters(parameters);
		TlsSocket secured = new TlsSocket(this.socket, engine);
		secured.handshake();
		return secured;
	}

	private SSLContext sslContext() throws SSLException {
		Supplier<SSLContext> configured = this.context.settings().sslContext();
		try {
			return (configured != null) ? configured.get() : SSLContext.getDefault();
		}
		catch (NoSuchAlgorithmException | RuntimeException ex) {
			throw new SSLException(ex.getMessage(), ex);
		}
	}

	/**
	 * Abort the attempt, whatever stage it has reached. Does not block.
	 */
	void abandon() {
		this.socket.close();
	}

	private ConnectFailedException explain(Exception failure) {
		if (failure instanceof SocketTimeoutException) {
			return ConnectFailedException.timedOut();
		}
		if (failure instanceof UnknownHostException) {
			return ConnectFailedException.of("unknown host " + HostAndPort.of(this.endpoint).host());
		}
		if (failure instanceof SSLException) {
			return ConnectFailedException.of("TLS failed: " + failure.getMessage(),
					ConnectHints.ofTls(failure.getMessage()));
		}
		if (failure instanceof EOFException) {
			return ConnectFailedException.of("connection closed by the remote side");
		}
		if (failure instanceof ConnectException) {
			return ConnectFailedException.connectionRefused(lowerCase(failure.getMessage(), "connection refused"));
		}
		return ConnectFailedException
			.of("WebSocket upgrade failed: " + lowerCase(failure.getMessage(), failure.toString()));
	}

	private static String lowerCase(@Nullable String message, String fallback) {
		return (message == null || message.isEmpty()) ? fallback
				: message.substring(0, 1).toLowerCase(Locale.ROOT) + message.substring(1);
	}

}
