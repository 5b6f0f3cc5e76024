package dev.viewstamped.internal.io.transport;

import java.util.List;
import java.util.function.BiConsumer;

import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * Encodes values into a frame, in a byte array that grows up to a bound.
 */
final class FrameWriter extends ByteWriter {

	private static final int SMALL_BYTES = 1 << 13;

	private static final int TRAILER_BYTES = 256;

	private final int maxBytes;

	private final int version;

	private final BufferSize size;

	/**
	 * A writer of what is the same in all versions of the protocol.
	 */
	FrameWriter(int maxBytes) {
		this(maxBytes, Versions.OLDEST_PROTOCOL);
	}

	FrameWriter(int maxBytes, int version) {
		super(Math.min(SMALL_BYTES, maxBytes));
		this.maxBytes = maxBytes;
		this.version = version;
		this.size = new BufferSize(buffer().length);
	}

	/**
	 * The version of the protocol that the reader expects.
	 */
	int version() {
		return this.version;
	}

	/**
	 * Forget what was written, and give back a buffer that has been much too large for a
	 * while.
	 */
	@Override
	public void clear() {
		int bytes = this.size.after(position(), buffer().length);
		if (bytes < buffer().length) {
			clear(bytes);
		}
		super.clear();
	}

	void writeBoolean(boolean value) {
		writeByte(value ? 1 : 0);
	}

	/**
	 * Write a number that is never negative in as few bytes as it needs.
	 */
	@Override
	public void writeNumber(long value) {
		if (value < 0) {
			throw new IllegalArgumentException("Cannot send the negative number " + value);
		}
		super.writeNumber(value);
	}

	void writeNumberOrNone(long value) {
		writeNumber(value + 1);
	}

	<E> void writeOptional(@Nullable E value, BiConsumer<FrameWriter, E> content) {
		writeBoolean(value != null);
		if (value != null) {
			content.accept(this, value);
		}
	}

	<E> void writeList(List<E> values, BiConsumer<FrameWriter, E> element) {
		writeNumber(values.size());
		for (E value : values) {
			element.accept(this, value);
		}
	}

	/**
	 * Write a field that earlier versions of the protocol do not have: nothing, for them.
	 * @param since the first version that has it
	 */
	<E> void writeSince(int since, E value, BiConsumer<FrameWriter, E> field) {
		if (this.version >= since) {
			field.accept(this, value);
		}
	}

	@Override
	protected int grow(long needed) {
		if (needed > this.maxBytes) {
			throw new FrameOverflowException("The frame needs " + needed + " bytes, but the limit is " + this.maxBytes);
		}
		// With room for the fields after a large payload, which would double the buffer
		return (int) Math.min(this.maxBytes, Math.max(needed + TRAILER_BYTES, 2L * buffer().length));
	}

}
