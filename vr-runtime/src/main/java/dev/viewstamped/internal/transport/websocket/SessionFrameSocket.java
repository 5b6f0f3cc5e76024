package dev.viewstamped.internal.transport.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import jakarta.websocket.Session;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.adapter.NativeWebSocketSession;

/**
 * Sends the frames of an inbound connection through the web server's Spring
 * {@link WebSocketSession}. Sending blocks, so a pooled thread writes the frames.
 */
public final class SessionFrameSocket implements FrameSocket {

	private static final Log logger = NonBlockingLog.of(SessionFrameSocket.class);

	private static final String BLOCKING_SEND_TIMEOUT = "org.apache.tomcat.websocket.BLOCKING_SEND_TIMEOUT";

	private static final int FRAME_OVERHEAD_BYTES = 32;

	private final WebSocketSession session;

	private final Executor writers;

	private final Runnable onFailure;

	private final Queue<byte[]> unsent = new ArrayDeque<>();

	private volatile long unsentBytes;

	private boolean writing;

	private volatile @Nullable CloseStatus closeStatus;

	/**
	 * Create a socket.
	 * @param onFailure called on a writer's thread if a frame could not be sent in time
	 */
	public SessionFrameSocket(WebSocketSession session, Duration sendTimeout, Executor writers, Runnable onFailure) {
		this.session = session;
		this.writers = writers;
		this.onFailure = onFailure;
		Session container = (session instanceof NativeWebSocketSession wrapper)
				? wrapper.getNativeSession(Session.class) : null;
		if (container != null) {
			container.getUserProperties().put(BLOCKING_SEND_TIMEOUT, sendTimeout.toMillis());
			container.setMaxIdleTimeout(0);
		}
	}

	@Override
	public synchronized void send(ByteBuffer frame) throws IOException {
		if (this.closeStatus != null) {
			throw new IOException("The connection is closed");
		}
		byte[] copy = new byte[frame.remaining()];
		frame.get(copy);
		this.unsent.add(copy);
		this.unsentBytes += FRAME_OVERHEAD_BYTES + copy.length;
		startWriter();
	}

	@Override
	public long unsentBytes() {
		return this.unsentBytes;
	}

	@Override
	public synchronized void close(CloseStatus status) {
		this.closeStatus = status;
		startWriter();
	}

	@Override
	public synchronized void abandon() {
		this.unsent.clear();
	}

	private void startWriter() {
		if (!this.writing) {
			this.writers.execute(this::write);
			this.writing = true;
		}
	}

	private synchronized byte @Nullable [] next() {
		byte[] frame = this.unsent.poll();
		this.unsentBytes -= (frame != null) ? FRAME_OVERHEAD_BYTES + frame.length : 0;
		this.writing = frame != null;
		return frame;
	}

	private void write() {
		for (byte[] frame = next(); frame != null; frame = next()) {
			try {
				this.session.sendMessage(new BinaryMessage(frame));
			}
			catch (IOException | RuntimeException ex) {
				logger.debug("Failed to send a frame", ex);
				this.onFailure.run();
				abandon();
			}
			catch (Error ex) {
				this.onFailure.run();
				abandon();
				logger.error("Failed to send a frame, so the connection is closed", ex);
			}
		}
		closeIfRequested();
	}

	private void closeIfRequested() {
		CloseStatus status;
		synchronized (this) {
			// If another thread has started writing, leave the close to it, so that its
			// frames are sent first
			status = this.writing ? null : this.closeStatus;
		}
		try {
			if (status != null) {
				this.session.close(status);
			}
		}
		catch (IOException | IllegalStateException ex) {
			logger.debug("Failed to close a connection", ex);
		}
	}

}
