package dev.viewstamped.internal.transport.tomcat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;

import javax.net.ssl.SSLEngine;

import dev.viewstamped.internal.transport.websocket.ByteSocket;
import dev.viewstamped.internal.transport.websocket.ChannelSocket;
import dev.viewstamped.internal.transport.websocket.TlsSocket;
import jakarta.servlet.http.WebConnection;
import org.apache.coyote.http11.upgrade.InternalHttpUpgradeHandler;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SSLSupport;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;

/**
 * Tomcat upgrade handler that passes the raw socket to this library's own WebSocket
 * implementation after the HTTP upgrade. Tomcat instantiates it, and closes the
 * connection when its connector stops.
 */
public final class TomcatUpgrade implements InternalHttpUpgradeHandler {

	/** Upper bound on the number of bytes that Tomcat returns from one read. */
	private static final int PREFETCH_BYTES = 1 << 16;

	private @Nullable SocketWrapperBase<?> wrapper;

	private @Nullable Consumer<ByteSocket> socketHandler;

	private @Nullable Consumer<Throwable> failureHandler;

	private boolean taken;

	/**
	 * Register the callbacks for the takeover.
	 * @param newSocketHandler receives the socket and must not block
	 * @param newFailureHandler receives the cause of a failed takeover: an
	 * {@link IOException} if the remote end already closed the connection, or otherwise
	 * the error that shows that this Tomcat's connections cannot be taken over. The
	 * connection is then closed, and the remote end reconnects
	 */
	void onTakeover(Consumer<ByteSocket> newSocketHandler, Consumer<Throwable> newFailureHandler) {
		this.socketHandler = newSocketHandler;
		this.failureHandler = newFailureHandler;
	}

	@Override
	public void setSocketWrapper(SocketWrapperBase<?> socketWrapper) {
		this.wrapper = socketWrapper;
	}

	@Override
	public void init(WebConnection connection) {
		SocketWrapperBase<?> socketWrapper = this.wrapper;
		Consumer<ByteSocket> receiver = Objects.requireNonNull(this.socketHandler);
		Consumer<Throwable> onFailure = Objects.requireNonNull(this.failureHandler);
		// Clear the fields, because Tomcat may retain this object while connected
		this.wrapper = null;
		this.socketHandler = null;
		this.failureHandler = null;
		ByteSocket socket;
		try {
			socket = open(Objects.requireNonNull(socketWrapper, "Tomcat did not provide a socket"));
		}
		catch (IOException | RuntimeException | LinkageError ex) {
			onFailure.accept(ex);
			return;
		}
		receiver.accept(socket);
		this.taken = true;
	}

	private static ByteSocket open(SocketWrapperBase<?> socketWrapper) throws IOException {
		Object socket = socketWrapper.getSocket();
		if (!(socket instanceof NioChannel channel)) {
			throw new IllegalStateException("Unsupported Tomcat socket type: " + socket.getClass());
		}
		// Call getLock() now rather than on close, so that a Tomcat version without it is
		// detected during the takeover, which can fall back to Tomcat's WebSockets
		Lock lock = socketWrapper.getLock();
		Consumer<Runnable> closer = (closeChannel) -> close(socketWrapper, lock, closeChannel);
		if (channel instanceof SecureNioChannel secure) {
			SSLEngine engine = jdkEngineOf(secure);
			// With TLS, do not read through Tomcat, which could leave half a TLS record
			// in its buffer. No data is lost, because the client sends nothing until it
			// has the upgrade response
			return new TlsSocket(new ChannelSocket(channel.getIOChannel(), ChannelSocket.EMPTY, closer), engine);
		}
		ByteBuffer prefetched = ByteBuffer.allocate(PREFETCH_BYTES);
		socketWrapper.read(false, prefetched);
		return new ChannelSocket(channel.getIOChannel(), copy(prefetched.flip()), closer);
	}

	/**
	 * Return the channel's TLS engine, which must be the JDK's. Tomcat would free the
	 * native memory of an OpenSSL engine while this library still uses it.
	 */
	private static SSLEngine jdkEngineOf(SecureNioChannel channel) {
		SSLEngine engine = channel.getSslEngine();
		if (engine.getClass().getModule() != SSLEngine.class.getModule()) {
			throw new IllegalStateException("Unsupported TLS engine: " + engine.getClass());
		}
		return engine;
	}

	private static ByteBuffer copy(ByteBuffer prefetched) {
		return prefetched.hasRemaining() ? ByteBuffer.allocate(prefetched.remaining()).put(prefetched).flip()
				: ChannelSocket.EMPTY;
	}

	/**
	 * Close a connection while holding Tomcat's lock for its socket. This waits until
	 * Tomcat has finished the upgrade and registered the connection, so that Tomcat can
	 * clean it up. Even the channel must not be closed earlier, because Tomcat's poller
	 * would then release the connection without taking the lock.
	 */
	private static void close(SocketWrapperBase<?> socketWrapper, Lock lock, Runnable closeChannel) {
		lock.lock();
		try {
			closeChannel.run();
			socketWrapper.close();
		}
		finally {
			lock.unlock();
		}
	}

	/**
	 * Return {@code true} once this library has taken over the socket. That tells Tomcat
	 * to leave the socket's I/O alone, and to ignore the result of
	 * {@link #upgradeDispatch}.
	 */
	@Override
	public boolean hasAsyncIO() {
		return this.taken;
	}

	@Override
	public SocketState upgradeDispatch(SocketEvent status) {
		return SocketState.CLOSED;
	}

	@Override
	public void timeoutAsync(long now) {
	}

	@Override
	public void setSslSupport(SSLSupport sslSupport) {
	}

	@Override
	public void pause() {
	}

	@Override
	public void destroy() {
	}

}
