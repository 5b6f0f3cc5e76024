package dev.viewstamped.internal.transport.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.Semaphore;

import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles fragmented WebSocket messages. The buffer grows with the bytes actually
 * received, never with the length that a sender declares, and is limited by a budget that
 * all connections share.
 */
public final class FrameAssembler {

	private static final byte[] EMPTY = new byte[0];

	/** The remaining memory budget for all partially received frames, in bytes. */
	private final Semaphore budget;

	private byte[] buffer = EMPTY;

	private int length;

	private boolean closed;

	public FrameAssembler(Semaphore budget) {
		this.budget = budget;
	}

	/**
	 * Add a fragment.
	 * @return the complete message, valid until the next call, or {@code null} if more
	 * fragments follow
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

	public synchronized void close() {
		this.closed = true;
		clear();
	}

}
