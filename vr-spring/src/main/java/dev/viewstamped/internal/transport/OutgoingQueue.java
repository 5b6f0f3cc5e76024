package dev.viewstamped.internal.transport;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.NotInVersionException;
import dev.viewstamped.internal.protocol.codec.SizeLimitException;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.thread.NonBlockingLog;
import dev.viewstamped.internal.transport.websocket.BufferSize;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import dev.viewstamped.internal.wire.MessageCodec;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Send queue of a connection, bounded in bytes. One batch is filled while the previous
 * one is being sent. The event loop sends a batch if it can do so without blocking.
 * Otherwise the connection's writer thread sends it.
 */
final class OutgoingQueue<M extends Message> {

	private FrameBatch<M> filling;

	private FrameBatch<M> sending;

	private Owner owner = Owner.NONE;

	private boolean flushed;

	private boolean closed;

	OutgoingQueue(MessageCodec<M> codec, int maxFrameBytes, int maxBytes) {
		this.filling = new FrameBatch<>(codec, maxFrameBytes, maxBytes);
		this.sending = new FrameBatch<>(codec, maxFrameBytes, maxBytes);
	}

	synchronized boolean offer(M message) {
		return !this.closed && this.filling.add(message);
	}

	/**
	 * Release the queued messages for sending, either by the caller or, if a send is in
	 * progress, by the writer thread.
	 * @return the batch that the caller must send before calling {@link #sent()} or
	 * {@link #delegateToWriter()}, or {@code null} if there is none
	 */
	synchronized @Nullable FrameBatch<M> flush() {
		if (this.owner != Owner.NONE) {
			this.flushed = true;
			return null;
		}
		return (this.closed || this.filling.isEmpty()) ? null : next(Owner.LOOP);
	}

	/**
	 * Mark the current batch as sent, so that it can be reused.
	 */
	synchronized void sent() {
		this.sending.clear();
		this.owner = Owner.NONE;
	}

	/**
	 * Delegate the batch returned by {@link #flush()} to the writer thread.
	 * @return {@code false} if the queue is closed and there is no writer any more
	 */
	synchronized boolean delegateToWriter() {
		this.owner = Owner.DELEGATED;
		notifyAll();
		return !this.closed;
	}

	/**
	 * Wait for the next batch. Called by the writer thread after it has sent the previous
	 * one.
	 * @return the batch to send before calling {@link #sent()}, or {@code null} once the
	 * queue is closed
	 */
	synchronized @Nullable FrameBatch<M> take() throws InterruptedException {
		while (true) {
			if (this.closed) {
				return null;
			}
			if (this.owner == Owner.DELEGATED) {
				this.owner = Owner.WRITER;
				return this.sending;
			}
			if (this.owner == Owner.NONE && this.flushed && !this.filling.isEmpty()) {
				return next(Owner.WRITER);
			}
			wait();
		}
	}

	private FrameBatch<M> next(Owner next) {
		FrameBatch<M> batch = this.filling;
		this.filling = this.sending;
		this.sending = batch;
		this.owner = next;
		this.flushed = false;
		return batch;
	}

	synchronized int close() {
		if (this.closed) {
			return 0;
		}
		this.closed = true;
		notifyAll();
		int dropped = this.filling.messages() + ((this.owner == Owner.DELEGATED) ? this.sending.messages() : 0);
		this.filling.clear();
		return dropped;
	}

	/**
	 * The thread that is responsible for sending the current batch.
	 */
	private enum Owner {

		NONE, LOOP,

		/** The writer thread, which has not taken the batch yet. */
		DELEGATED, WRITER

	}

	/**
	 * Batch of outgoing messages, encoded consecutively into frames. Each frame has its
	 * own buffer, and a new frame starts once the current one is large. Neither end of a
	 * connection therefore needs an array much larger than one message. This matters
	 * because G1 does not move large arrays, and may fail to find contiguous space for
	 * one even when half of the heap is free.
	 */
	static final class FrameBatch<M extends Message> {

		private static final Log logger = NonBlockingLog.of(FrameBatch.class);

		private static final int FULL_FRAME_BYTES = 1 << 17;

		private final MessageCodec<M> codec;

		private final int maxFrameBytes;

		private final int maxBytes;

		/** The buffer of the first frame, which is reused. */
		private final ByteWriter first;

		private final BufferSize firstSize = new BufferSize(MessageCodec.INITIAL_BUFFER_BYTES);

		private final List<ByteWriter> frames = new ArrayList<>();

		private long bytes;

		private int messages;

		private boolean warned;

		FrameBatch(MessageCodec<M> codec, int maxFrameBytes, int maxBytes) {
			this.codec = codec;
			this.maxFrameBytes = maxFrameBytes;
			this.maxBytes = maxBytes;
			this.first = newBuffer();
		}

		private ByteWriter newBuffer() {
			return this.codec.writer(FrameSocket.HEADER_BYTES + this.maxFrameBytes);
		}

		/**
		 * Add a message. The last message may push the batch over its size limit.
		 * @return {@code false} if the batch is full or the message can never be sent
		 */
		boolean add(M message) {
			if (this.bytes >= this.maxBytes) {
				return false;
			}
			try {
				if (!addToLastFrame(message)) {
					addToNewFrame(message);
				}
				this.messages++;
				return true;
			}
			catch (NotInVersionException ex) {
				logger.debug("Dropped a message that an older peer does not support: " + ex.getMessage());
				return false;
			}
			catch (SizeLimitException | IllegalArgumentException ex) {
				warnOnce(message, ex);
				return false;
			}
		}

		private boolean addToLastFrame(M message) {
			ByteWriter last = this.frames.isEmpty() ? null : this.frames.get(this.frames.size() - 1);
			if (last == null || last.position() >= FULL_FRAME_BYTES) {
				return false;
			}
			try {
				write(last, message);
				return true;
			}
			catch (SizeLimitException ex) {
				// The message may still fit into a frame of its own
				return false;
			}
		}

		private void addToNewFrame(M message) {
			ByteWriter frame = this.frames.isEmpty() ? this.first : newBuffer();
			frame.rewindTo(0);
			frame.skip(FrameSocket.HEADER_BYTES);
			this.codec.writeHeader(frame);
			write(frame, message);
			this.frames.add(frame);
		}

		private void write(ByteWriter frame, M message) {
			int start = frame.position();
			try {
				this.codec.write(frame, message);
			}
			catch (RuntimeException ex) {
				frame.rewindTo(start);
				throw ex;
			}
			this.bytes += frame.position() - start;
		}

		private void warnOnce(M message, RuntimeException ex) {
			if (!this.warned) {
				this.warned = true;
				logger.warn("Dropped a " + message.getClass().getSimpleName() + " message that cannot be encoded: "
						+ ex.getMessage());
			}
		}

		boolean isEmpty() {
			return this.messages == 0;
		}

		int messages() {
			return this.messages;
		}

		int frames() {
			return this.frames.size();
		}

		/**
		 * Return a frame that can be sent in place, preceded by
		 * {@link FrameSocket#HEADER_BYTES} of headroom.
		 */
		ByteBuffer frame(int index) {
			ByteWriter frame = this.frames.get(index);
			this.codec.seal(frame, FrameSocket.HEADER_BYTES, frame.position());
			return ByteBuffer.wrap(frame.buffer(), FrameSocket.HEADER_BYTES,
					frame.position() - FrameSocket.HEADER_BYTES);
		}

		void clear() {
			int capacity = this.first.buffer().length;
			int size = this.firstSize.nextSize(this.first.position(), capacity);
			if (size < capacity) {
				this.first.clear(size);
			}
			this.first.clear();
			this.frames.clear();
			this.bytes = 0;
			this.messages = 0;
		}

	}

}
