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
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

import dev.viewstamped.internal.transport.websocket.ByteSocket;
import dev.viewstamped.internal.transport.websocket.ChannelSocket;
import dev.viewstamped.internal.transport.websocket.TlsSocket;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

/**
 * A blocking socket to an endpoint of another instance, with TLS if its scheme is
 * {@code wss}. Another thread may close it at any stage.
 */
final class OutboundSocket implements AutoCloseable {

	private static final int DEFAULT_PORT = 80;

	private static final int DEFAULT_TLS_PORT = 443;

	private final TransportContext context;

	private final URI endpoint;

	private final ChannelSocket socket;

	private volatile boolean connected;

	private volatile boolean closed;

	OutboundSocket(TransportContext context, URI endpoint) throws IOException {
		this.context = context;
		this.endpoint = endpoint;
		this.socket = new ChannelSocket(SocketChannel.open(), ChannelSocket.EMPTY, Runnable::run);
	}

	ByteSocket connect(int timeoutMillis) throws IOException {
		boolean secure = "wss".equals(this.endpoint.getScheme());
		HostAndPort address = HostAndPort.of(this.endpoint);
		int port = (address.port() != -1) ? address.port() : secure ? DEFAULT_TLS_PORT : DEFAULT_PORT;
		Socket tcp = this.socket.channel().socket();
		tcp.setTcpNoDelay(true);
		tcp.setKeepAlive(true);
		tcp.connect(new InetSocketAddress(address.host(), port), timeoutMillis);
		this.connected = true;
		return secure ? secured(address.host(), port) : this.socket;
	}

	boolean hasConnected() {
		return this.connected;
	}

	private TlsSocket secured(String host, int port) throws IOException {
		SSLEngine engine = createEngine(host, port);
		engine.setUseClientMode(true);
		SSLParameters parameters = engine.getSSLParameters();
		parameters.setEndpointIdentificationAlgorithm("HTTPS");
		String sharedName = this.context.addressBook().addresses().sharedName();
		if (sharedName != null) {
			// Send the DNS name that all instances share as the SNI name. The JDK then
			// accepts a certificate for either that name or the host
			parameters.setServerNames(List.of(new SNIHostName(sharedName)));
		}
		engine.setSSLParameters(parameters);
		TlsSocket secured = new TlsSocket(this.socket, engine);
		secured.handshake();
		return secured;
	}

	private SSLEngine createEngine(String host, int port) throws SSLException {
		BiFunction<String, Integer, SSLEngine> configured = this.context.settings().tlsEngines();
		try {
			return (configured != null) ? configured.apply(host, port)
					: SSLContext.getDefault().createSSLEngine(host, port);
		}
		catch (NoSuchAlgorithmException | RuntimeException ex) {
			throw new SSLException(ex.getMessage(), ex);
		}
	}

	@Override
	public void close() {
		this.closed = true;
		this.socket.close();
	}

	ConnectFailedException explain(String activity, Throwable failure) {
		if (failure instanceof SocketTimeoutException || this.closed) {
			return ConnectFailedException.timedOut();
		}
		if (failure instanceof UnknownHostException) {
			return ConnectFailedException.of("unknown host " + HostAndPort.of(this.endpoint).host());
		}
		Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
		if (cause instanceof CertificateExpiredException) {
			return ConnectFailedException.of("TLS failed: its certificate has expired (" + cause.getMessage() + ")",
					". Renew the certificate of that instance");
		}
		if (cause instanceof CertificateNotYetValidException) {
			return ConnectFailedException
				.of("TLS failed: its certificate is not valid yet (" + cause.getMessage() + ")", ". Check the clocks");
		}
		return switch (failure) {
			case SSLException tls ->
				ConnectFailedException.of("TLS failed: " + failure.getMessage(), ConnectHints.ofTls(tls));
			case EOFException _ -> ConnectFailedException.of("connection closed by the remote side");
			case ConnectException _ ->
				ConnectFailedException.connectionRefused(lowerCase(failure.getMessage(), "connection refused"));
			default ->
				ConnectFailedException.of(activity + " failed: " + lowerCase(failure.getMessage(), failure.toString()));
		};
	}

	private static String lowerCase(@Nullable String message, String fallback) {
		return (message == null || message.isEmpty()) ? fallback
				: message.substring(0, 1).toLowerCase(Locale.ROOT) + message.substring(1);
	}

}
