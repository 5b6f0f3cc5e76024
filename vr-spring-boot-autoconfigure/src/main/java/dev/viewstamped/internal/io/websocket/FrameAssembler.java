package dev.viewstamped.internal.io.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.Semaphore;

import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles fragmented WebSocket messages. Memory grows with the bytes that arrived,
 * never with what a sender claims, and no further than all links together may go.
 */
public final class FrameAssembler {

	private static final byte[] EMPTY = new byte[0];

	/** The memory that is left for all frames of which a part has arrived, in bytes. */
	private final Semaphore budget;

	private byte[] buffer = EMPTY;

	private int length;

	private boolean closed;

	public FrameAssembler(Semaphore budget) {
		this.budget = budget;
	}

	/**
	 * Add a part.
	 * @return the message, valid until the next call; {@code null} before the last part
	 */
	public synchronized @Nullable ByteBuffer add(ByteBuffer part, boolean last, int maxBytes) throws IOException {
		long total = (long) this.length + part.remaining();
		if (total > maxBytes) {
			clear();
			throw new MalformedDataException("The frame exceeds the limit of " + maxBytes + " bytes");
		}
		if (last && this.length == 0) {
			return part;
		}
		if (this.closed) {
			return null;
		}
		append(part, (int) total, maxBytes);
		if (!last) {
			return null;
		}
		ByteBuffer frame = ByteBuffer.wrap(this.buffer, 0, this.length);
		clear();
		return frame;
	}

	private void append(ByteBuffer part, int total, int maxBytes) throws IOException {
		if (total > this.buffer.length) {
			int size = (int) Math.min(maxBytes, Math.max(total, 2L * this.length));
			if (!this.budget.tryAcquire(size - this.buffer.length)) {
				clear();
				throw new IOException("no buffer capacity for another large frame");
			}
			this.buffer = Arrays.copyOf(this.buffer, size);
		}
		part.get(this.buffer, this.length, total - this.length);
		this.length = total;
	}

	private void clear() {
		this.budget.release(this.buffer.length);
		this.buffer = EMPTY;
		this.length = 0;
	}

	/**
	 * Forget what has arrived, and take nothing more.
	 */
	public synchronized void close() {
		this.closed = true;
		clear();
	}

}
