package dev.viewstamped.internal.transport;

import java.io.IOException;

import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import dev.viewstamped.internal.wire.MessageCodec;
import org.apache.commons.logging.Log;

import org.springframework.web.socket.CloseStatus;

/**
 * The sending side of a connection. Collects the messages of one round of the event loop,
 * and drops messages while too many bytes wait for the socket. Used only on the loop.
 */
final class ConnectionSender<M extends Message> {

	private static final Log logger = NonBlockingLog.of(ConnectionSender.class);

	private final Connection connection;

	private final FrameSocket frameSocket;

	private final FrameBatch<M> batch;

	private final TransportContext context;

	private final String name;

	ConnectionSender(Connection connection, MessageCodec<M> codec, int maxFrameBytes, String name) {
		this.connection = connection;
		this.frameSocket = connection.frameSocket();
		this.context = connection.context();
		this.batch = new FrameBatch<>(codec, maxFrameBytes, this.context.settings().maxQueueBytes());
		this.name = name;
	}

	Connection connection() {
		return this.connection;
	}

	/**
	 * Queue a message until the next {@link #flush()}.
	 * @return {@code false} if it was dropped
	 */
	boolean offer(M message) {
		if (this.connection.isCut() || this.frameSocket.unsentBytes() >= this.context.settings().maxQueueBytes()
				|| !this.batch.add(message)) {
			this.context.meter().dropped(1);
			return false;
		}
		if (this.batch.messages() == 1) {
			this.context.flushLater(this);
		}
		return true;
	}

	void flush() {
		try {
			for (int i = 0; i < this.batch.frames(); i++) {
				this.frameSocket.send(this.batch.frame(i));
			}
			this.context.meter().sent(this.batch.messages());
		}
		catch (IOException | RuntimeException ex) {
			if (ex instanceof RuntimeException) {
				logger.warn("Sending to " + this.name
						+ " failed unexpectedly; closing the connection so that it can be reopened", ex);
			}
			this.context.meter().dropped(this.batch.messages());
			this.connection.cut(CloseStatus.SERVER_ERROR, "sending failed");
		}
		this.batch.clear();
	}

}
