package dev.viewstamped.internal.transport.http;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import javax.net.ssl.SSLEngine;

import dev.viewstamped.internal.transport.websocket.ByteSocket;
import dev.viewstamped.internal.transport.websocket.ChannelSocket;
import dev.viewstamped.internal.transport.websocket.TlsSocket;

/**
 * A blocking connection that a {@link PortListener} has accepted. It is closed after a
 * timeout, unless its request has been authenticated by then. One thread uses it, but any
 * thread may close it.
 */
final class AcceptedConnection {

	/** How long a write may block before the connection is closed. */
	private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(60);

	private static final byte TLS_HANDSHAKE = 22;

	private static final int MAX_DISCARDED_BYTES = 1 << 16;

	private final SocketChannel channel;

	private final ScheduledExecutorService scheduler;

	private final Consumer<AcceptedConnection> onAdmitted;

	private final Future<?> timeout;

	private volatile ByteSocket socket;

	private boolean admitted;

	private boolean detached;

	AcceptedConnection(SocketChannel channel, ScheduledExecutorService scheduler, Duration timeout,
			Consumer<AcceptedConnection> onAdmitted) {
		this.channel = channel;
		this.scheduler = scheduler;
		this.onAdmitted = onAdmitted;
		this.socket = new ChannelSocket(channel, ChannelSocket.EMPTY, Runnable::run);
		this.timeout = closeAfter(timeout);
	}

	private Future<?> closeAfter(Duration delay) {
		return this.scheduler.schedule(this::close, delay.toNanos(), TimeUnit.NANOSECONDS);
	}

	void secure(SSLEngine engine) throws IOException {
		byte[] first = HttpHead.readContent(this::read, 1);
		if (first[0] != TLS_HANDSHAKE) {
			throw new ProtocolException("this port requires TLS");
		}
		TlsSocket secured = new TlsSocket(new ChannelSocket(this.channel, ByteBuffer.wrap(first), Runnable::run),
				engine);
		secured.handshake();
		this.socket = secured;
	}

	String remoteAddress() {
		return this.channel.socket().getInetAddress().getHostAddress();
	}

	int read(ByteBuffer buffer) throws IOException {
		return this.socket.read(buffer);
	}

	void write(ByteBuffer bytes) throws IOException {
		Future<?> stalled = closeAfter(WRITE_TIMEOUT);
		try {
			this.socket.write(bytes);
		}
		finally {
			stalled.cancel(false);
		}
	}

	/**
	 * Exempt this connection from the timeout and from eviction.
	 */
	void admit() {
		this.admitted = true;
		this.timeout.cancel(false);
		this.onAdmitted.accept(this);
	}

	/**
	 * Hand the socket over in non-blocking mode. The caller must then close it.
	 */
	synchronized ByteSocket detach() throws IOException {
		this.channel.configureBlocking(false);
		this.channel.socket().setTcpNoDelay(true);
		this.channel.socket().setKeepAlive(true);
		this.detached = true;
		return this.socket;
	}

	/**
	 * End the response, and wait until the client closes its side. Closing a socket with
	 * unread input resets the connection, which may cost the client the response.
	 */
	void finish() throws IOException {
		if (this.detached || this.admitted) {
			return;
		}
		this.channel.shutdownOutput();
		this.channel.socket().getInputStream().skip(MAX_DISCARDED_BYTES);
	}

	void end() {
		this.timeout.cancel(false);
		close();
	}

	synchronized void close() {
		if (!this.detached) {
			this.socket.close();
		}
	}

}
