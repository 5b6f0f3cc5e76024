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
		// Get the lock now, so that an incompatible Tomcat fails while a fallback is
		// still possible
		Lock lock = socketWrapper.getLock();
		Consumer<Runnable> closer = (closeChannel) -> close(socketWrapper, lock, closeChannel);
		if (channel instanceof SecureNioChannel secure) {
			SSLEngine engine = jdkEngineOf(secure);
			// Do not prefetch, which could leave half a TLS record in Tomcat's buffer.
			// That buffer is empty now, because the client awaits the upgrade response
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
	 * Close a connection under Tomcat's lock, so that Tomcat has registered it first and
	 * can clean it up. The channel is closed under the lock too, because Tomcat's poller
	 * may notice a closed channel and release the connection without locking.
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
	 * Return whether the socket was taken over. If so, Tomcat has nothing more to do and
	 * ignores the result of {@link #upgradeDispatch}.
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
