package dev.viewstamped.internal.transport;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.codec.NotInVersionException;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.SizeLimitException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.transport.websocket.BufferSize;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import dev.viewstamped.internal.wire.MessageCodec;
import org.apache.commons.logging.Log;

/**
 * Batch of outgoing messages, encoded consecutively into frames. Each frame has its own
 * buffer, and a new frame starts once the current one is large. Neither end of a
 * connection therefore needs an array much larger than one message. This matters because
 * G1 does not move large arrays, and may fail to find contiguous space for one even when
 * half of the heap is free.
 */
final class FrameBatch<M extends Message> {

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
		ByteWriter last = this.frames.isEmpty() ? null : this.frames.getLast();
		if (last == null || last.position() >= FULL_FRAME_BYTES) {
			return false;
		}
		try {
			write(last, message);
			return true;
		}
		catch (SizeLimitException _) {
			// The last frame is too full, but the message may fit into a new frame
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
		return ByteBuffer.wrap(frame.buffer(), FrameSocket.HEADER_BYTES, frame.position() - FrameSocket.HEADER_BYTES);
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
