package dev.viewstamped.internal.io.transport;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.io.websocket.BufferSize;
import dev.viewstamped.internal.io.websocket.FrameSocket;
import dev.viewstamped.internal.io.wire.MessageCodec;
import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.NotInVersionException;
import dev.viewstamped.internal.protocol.codec.SizeLimitException;
import dev.viewstamped.internal.protocol.message.Message;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Send queue of a link, bounded in bytes. A batch is filled while the one before is sent,
 * by the loop as far as that does not block, or else by the link's writer.
 */
final class OutgoingQueue<M extends Message> {

	private FrameBatch<M> filling;

	private FrameBatch<M> sending;

	private Turn turn = Turn.NOBODY;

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
	 * Let what is queued go out: through the caller, or through the writer if that is
	 * under way.
	 * @return what the caller has to send, until {@link #sent()} or {@link #passOn()};
	 * {@code null} if nothing
	 */
	synchronized @Nullable FrameBatch<M> flush() {
		if (this.turn != Turn.NOBODY) {
			this.flushed = true;
			return null;
		}
		return (this.closed || this.filling.isEmpty()) ? null : next(Turn.LOOP);
	}

	/**
	 * What was taken is sent, and not used any more.
	 */
	synchronized void sent() {
		this.sending.clear();
		this.turn = Turn.NOBODY;
	}

	/**
	 * Let the writer see to what {@link #flush()} has returned.
	 * @return {@code false} if there is no writer any more
	 */
	synchronized boolean passOn() {
		this.turn = Turn.PASSED_ON;
		notifyAll();
		return !this.closed;
	}

	/**
	 * Wait for the next batch of the writer, which has sent the one before.
	 * @return the batch, to be sent until {@link #sent()}; {@code null} once the queue is
	 * closed
	 */
	synchronized @Nullable FrameBatch<M> take() throws InterruptedException {
		while (true) {
			if (this.closed) {
				return null;
			}
			if (this.turn == Turn.PASSED_ON) {
				this.turn = Turn.WRITER;
				return this.sending;
			}
			if (this.turn == Turn.NOBODY && this.flushed && !this.filling.isEmpty()) {
				return next(Turn.WRITER);
			}
			wait();
		}
	}

	private FrameBatch<M> next(Turn next) {
		FrameBatch<M> batch = this.filling;
		this.filling = this.sending;
		this.sending = batch;
		this.turn = next;
		this.flushed = false;
		return batch;
	}

	synchronized int close() {
		if (this.closed) {
			return 0;
		}
		this.closed = true;
		notifyAll();
		int forgotten = this.filling.messages() + ((this.turn == Turn.PASSED_ON) ? this.sending.messages() : 0);
		this.filling.clear();
		return forgotten;
	}

	/**
	 * Who sends.
	 */
	private enum Turn {

		NOBODY, LOOP,

		/** The writer, which has not begun. */
		PASSED_ON, WRITER

	}

	/**
	 * Batch of outgoing messages, encoded one after the other into frames. Each frame has
	 * its own buffer and ends once it is large, so that neither end of a link needs an
	 * array much larger than one message: G1 does not move large arrays, and may find no
	 * contiguous space for one although half of the heap is free.
	 */
	static final class FrameBatch<M extends Message> {

		private static final Log logger = LogFactory.getLog(FrameBatch.class);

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
		 * Add a message. The last one may take the batch beyond its bound.
		 * @return {@code false} if the batch is full, or the message cannot be sent at
		 * all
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
				// It may fit into a frame of its own
				return false;
			}
		}

		private void addToNewFrame(M message) {
			ByteWriter frame = this.frames.isEmpty() ? this.first : newBuffer();
			frame.rewindTo(0);
			frame.skip(FrameSocket.HEADER_BYTES);
			this.codec.begin(frame);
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
		 * A frame, ready to be sent from where it is, after
		 * {@link FrameSocket#HEADER_BYTES} of room.
		 */
		ByteBuffer frame(int index) {
			ByteWriter frame = this.frames.get(index);
			this.codec.seal(frame, FrameSocket.HEADER_BYTES, frame.position());
			return ByteBuffer.wrap(frame.buffer(), FrameSocket.HEADER_BYTES,
					frame.position() - FrameSocket.HEADER_BYTES);
		}

		void clear() {
			int capacity = this.first.buffer().length;
			int size = this.firstSize.after(this.first.position(), capacity);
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
