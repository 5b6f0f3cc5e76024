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
import java.util.Locale;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

import dev.viewstamped.internal.thread.NonBlockingLog;
import dev.viewstamped.internal.transport.websocket.ByteSocket;
import dev.viewstamped.internal.transport.websocket.ChannelSocket;
import dev.viewstamped.internal.transport.websocket.StreamSocket;
import dev.viewstamped.internal.transport.websocket.WebSocketInput;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * A single attempt to connect to a replica. Opens the socket, performs the TLS and
 * WebSocket handshakes, and then reads until the connection closes. Each attempt resolves
 * the host name again.
 */
final class ConnectAttempt {

	private static final Log logger = NonBlockingLog.of(ConnectAttempt.class);

	private static final int DEFAULT_PORT = 80;

	private static final int DEFAULT_TLS_PORT = 443;

	private final TransportContext context;

	private final OutboundConnection connection;

	private final URI endpoint;

	private final boolean secure;

	private final Socket socket;

	ConnectAttempt(TransportContext context, OutboundConnection connection, URI base) throws IOException {
		this.context = context;
		this.connection = connection;
		String path = connection.role().isMember() ? "peer" : "client";
		this.endpoint = URI.create(base + (base.toString().endsWith("/") ? "" : "/") + path);
		this.secure = "wss".equals(base.getScheme());
		// A SocketChannel supports neither TLS nor proxies
		boolean simple = !this.secure && System.getProperty("socksProxyHost") == null;
		this.socket = simple ? SocketChannel.open().socket() : new Socket();
	}

	/**
	 * Connect and then read until the connection closes. Blocks, and reports any failure
	 * to the connection.
	 */
	void run(int timeoutMillis) {
		try {
			open(timeoutMillis).run();
		}
		catch (ConnectFailedException ex) {
			this.connection.fail(ex);
		}
		catch (IOException | RuntimeException ex) {
			this.connection.fail(explain(ex));
		}
	}

	private DirectFrameSocket open(int timeoutMillis) throws IOException, ConnectFailedException {
		ByteSocket socket = connect(timeoutMillis);
		try {
			WebSocketInput input = DirectFrameSocket.input(this.context, socket, false);
			WebSocketUpgrade upgrade = new WebSocketUpgrade(this.endpoint, this.context.random());
			socket.write(upgrade.request());
			upgrade.readResponse(input);
			return new DirectFrameSocket(this.context, this.connection, socket, input, this.context.random(),
					this.endpoint.toString());
		}
		catch (IOException | ConnectFailedException | RuntimeException ex) {
			socket.close();
			throw ex;
		}
	}

	private ByteSocket connect(int timeoutMillis) throws IOException {
		HostAndPort address = HostAndPort.of(this.endpoint);
		String host = address.host();
		int port = (address.port() != -1) ? address.port() : this.secure ? DEFAULT_TLS_PORT : DEFAULT_PORT;
		this.socket.setTcpNoDelay(true);
		this.socket.setKeepAlive(true);
		this.socket.connect(new InetSocketAddress(host, port), timeoutMillis);
		SocketChannel channel = this.socket.getChannel();
		// A peer connection is mostly read from, and a blocking read needs one system
		// call instead of two
		if (channel == null || this.connection.role() == ConnectionRole.PEER) {
			return new StreamSocket(this.socket, this.secure ? secured(host, port) : this.socket);
		}
		channel.configureBlocking(false);
		return new ChannelSocket(channel, ChannelSocket.EMPTY, () -> {
		});
	}

	private Socket secured(String host, int port) throws IOException {
		SSLSocket secured = (SSLSocket) socketFactory().createSocket(this.socket, host, port, true);
		SSLParameters parameters = secured.getSSLParameters();
		parameters.setEndpointIdentificationAlgorithm("HTTPS");
		secured.setSSLParameters(parameters);
		secured.startHandshake();
		return secured;
	}

	private SSLSocketFactory socketFactory() throws SSLException {
		Supplier<SSLContext> sslContext = this.context.settings().sslContext();
		if (sslContext == null) {
			return (SSLSocketFactory) SSLSocketFactory.getDefault();
		}
		try {
			return sslContext.get().getSocketFactory();
		}
		catch (RuntimeException ex) {
			throw new SSLException(ex.getMessage(), ex);
		}
	}

	/**
	 * Abort the attempt, whatever stage it has reached. Does not block.
	 */
	void abandon() {
		try {
			this.socket.close();
		}
		catch (IOException ex) {
			logger.debug("Failed to close a connection", ex);
		}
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
