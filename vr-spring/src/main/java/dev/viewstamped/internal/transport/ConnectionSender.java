package dev.viewstamped.internal.transport;

import java.io.IOException;

import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.thread.NonBlockingLog;
import dev.viewstamped.internal.transport.OutgoingQueue.FrameBatch;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import dev.viewstamped.internal.wire.MessageCodec;
import org.apache.commons.logging.Log;

import org.springframework.web.socket.CloseStatus;

/**
 * The sending side of a connection: a queue, and a writer thread for sends that would
 * block the event loop.
 */
final class ConnectionSender<M extends Message> {

	private static final Log logger = NonBlockingLog.of(ConnectionSender.class);

	private final Connection connection;

	private final FrameSocket frameSocket;

	private final OutgoingQueue<M> queue;

	private final TransportContext context;

	private final String name;

	private boolean unflushed;

	ConnectionSender(Connection connection, MessageCodec<M> codec, int maxFrameBytes, String name) {
		this.connection = connection;
		this.frameSocket = connection.frameSocket();
		this.queue = new OutgoingQueue<>(codec, maxFrameBytes, connection.context().settings().maxQueueBytes());
		this.context = connection.context();
		this.name = name;
	}

	Connection connection() {
		return this.connection;
	}

	void start() {
		this.context.thread("writer-" + this.name, this::run).start();
	}

	/**
	 * Queue a message. Like {@link #flush()}, this must be called on the event loop.
	 */
	boolean offer(M message) {
		if (!this.queue.offer(message)) {
			this.context.meter().dropped(1);
			return false;
		}
		if (!this.unflushed) {
			this.unflushed = true;
			this.context.flushLater(this);
		}
		return true;
	}

	/**
	 * Send the queued messages. Does not block.
	 */
	void flush() {
		this.unflushed = false;
		FrameBatch<M> batch = this.queue.flush();
		if (batch == null) {
			return;
		}
		try {
			switch ((batch.frames() == 1) ? this.frameSocket.offer(batch.frame(0)) : FrameSocket.Offer.REFUSED) {
				case SENT -> {
					this.context.meter().sent(batch.messages());
					this.queue.sent();
				}
				case PARTIAL -> {
					this.context.meter().sent(batch.messages());
					batch.clear();
					this.queue.delegateToWriter();
				}
				case REFUSED -> {
					if (!this.queue.delegateToWriter()) {
						this.context.meter().dropped(batch.messages());
					}
				}
			}
		}
		catch (IOException | RuntimeException ex) {
			this.context.meter().dropped(batch.messages());
			failed(ex);
		}
	}

	private void failed(Exception ex) {
		if (ex instanceof RuntimeException) {
			logger.warn("Sending to " + this.name
					+ " failed unexpectedly; closing the connection so that it can be reopened", ex);
		}
		this.connection.cut(CloseStatus.SERVER_ERROR, "sending failed");
	}

	void close() {
		this.context.meter().dropped(this.queue.close());
	}

	private void run() {
		try {
			FrameBatch<M> batch = this.queue.take();
			while (batch != null) {
				send(batch);
				this.queue.sent();
				batch = this.queue.take();
			}
		}
		catch (IOException | RuntimeException ex) {
			failed(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			this.connection.cut(CloseStatus.GOING_AWAY, "interrupted");
		}
	}

	private void send(FrameBatch<M> batch) throws IOException {
		try {
			for (int i = 0; i < batch.frames(); i++) {
				this.frameSocket.send(batch.frame(i));
			}
			this.frameSocket.flush();
			this.context.meter().sent(batch.messages());
		}
		catch (IOException | RuntimeException ex) {
			this.context.meter().dropped(batch.messages());
			throw ex;
		}
	}

}
