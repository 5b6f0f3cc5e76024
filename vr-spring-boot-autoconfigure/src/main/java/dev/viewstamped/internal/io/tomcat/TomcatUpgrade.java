package dev.viewstamped.internal.io.tomcat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;

import dev.viewstamped.internal.io.websocket.ByteSocket;
import dev.viewstamped.internal.io.websocket.ChannelSocket;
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
 * Tomcat upgrade handler that hands the raw socket to this library's own WebSocket
 * implementation after the HTTP upgrade. Tomcat creates it, and closes the connection
 * when its connector stops.
 */
public final class TomcatUpgrade implements InternalHttpUpgradeHandler {

	/** More than Tomcat reads at once. */
	private static final int FIRST_BYTES = 1 << 16;

	private @Nullable SocketWrapperBase<?> wrapper;

	private @Nullable Consumer<ByteSocket> taker;

	private @Nullable Consumer<Throwable> failed;

	private boolean taken;

	/**
	 * Say who takes the connection.
	 * @param newTaker takes it, without blocking
	 * @param newFailed told why it cannot be taken: by an {@link IOException} if the
	 * other end has closed it already, else by what has shown that Tomcat's connections
	 * cannot be taken over. This one is closed then, and the other end dials again.
	 */
	void to(Consumer<ByteSocket> newTaker, Consumer<Throwable> newFailed) {
		this.taker = newTaker;
		this.failed = newFailed;
	}

	@Override
	public void setSocketWrapper(SocketWrapperBase<?> socketWrapper) {
		this.wrapper = socketWrapper;
	}

	@Override
	public void init(WebConnection connection) {
		SocketWrapperBase<?> socketWrapper = this.wrapper;
		Consumer<ByteSocket> receiver = Objects.requireNonNull(this.taker);
		Consumer<Throwable> onFailure = Objects.requireNonNull(this.failed);
		// Tomcat may remember this object for as long as there is a connection
		this.wrapper = null;
		this.taker = null;
		this.failed = null;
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
		if (!(socket instanceof NioChannel channel) || channel instanceof SecureNioChannel) {
			throw new IllegalStateException("Unsupported Tomcat socket type: " + socket.getClass());
		}
		// Now, and not when it is too late to do without
		Lock lock = socketWrapper.getLock();
		ByteBuffer first = ByteBuffer.allocate(FIRST_BYTES);
		socketWrapper.read(false, first);
		return new ChannelSocket(channel.getIOChannel(), copy(first.flip()), () -> close(socketWrapper, lock));
	}

	private static ByteBuffer copy(ByteBuffer first) {
		return first.hasRemaining() ? ByteBuffer.allocate(first.remaining()).put(first).flip() : ChannelSocket.NOTHING;
	}

	/**
	 * Close a connection, not before Tomcat has put it where it looks for what was
	 * closed.
	 */
	private static void close(SocketWrapperBase<?> socketWrapper, Lock lock) {
		lock.lock();
		try {
			socketWrapper.close();
		}
		finally {
			lock.unlock();
		}
	}

	/**
	 * Whether Tomcat has no more to do here. If so, it does not look at what
	 * {@link #upgradeDispatch} returns.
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
