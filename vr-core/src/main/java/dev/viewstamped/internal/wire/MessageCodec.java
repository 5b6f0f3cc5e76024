package dev.viewstamped.internal.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;

import dev.viewstamped.internal.protocol.codec.NotInVersionException;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * Encodes and decodes frames of messages. A frame consists of a version byte, a flags
 * byte (currently unused), the CRC32C of the rest of the frame, and the messages. Each
 * message consists of a four-byte length, a type byte and its fields. All messages on a
 * connection belong to one family and are encoded in the connection's protocol version.
 */
public final class MessageCodec<M extends Message> {

	static final int VERSION = 1;

	static final int FRAME_HEADER_BYTES = 6;

	public static final int INITIAL_BUFFER_BYTES = 1 << 13;

	private static final int CHECKSUM_OFFSET = 2;

	private static final int MIN_MESSAGE_BYTES = 5;

	private final Map<Class<?>, WireFormat<? extends M>> byClass;

	private final Map<Integer, WireFormat<? extends M>> byCode;

	private final int version;

	/**
	 * Create a codec for the newest protocol version.
	 */
	public MessageCodec(List<WireFormat<? extends M>> types) {
		this(new HashMap<>(), new HashMap<>(), Versions.NEWEST_PROTOCOL);
		for (WireFormat<? extends M> type : types) {
			this.byClass.put(type.type(), type);
			this.byCode.put(type.code(), type);
		}
	}

	private MessageCodec(Map<Class<?>, WireFormat<? extends M>> byClass, Map<Integer, WireFormat<? extends M>> byCode,
			int version) {
		this.byClass = byClass;
		this.byCode = byCode;

		this.version = version;
	}

	/**
	 * Return a codec for the same message types in the given protocol version.
	 */
	public MessageCodec<M> of(int protocolVersion) {
		return new MessageCodec<>(this.byClass, this.byCode, protocolVersion);
	}

	public ByteWriter writer(int maxBytes) {
		return new ByteWriter(new byte[Math.min(INITIAL_BUFFER_BYTES, maxBytes)], maxBytes, this.version);
	}

	public void writeHeader(ByteWriter out) {
		out.writeByte(VERSION);
		out.writeByte(0);
		out.writeInt(0);
	}

	public void write(ByteWriter out, M message) {
		int start = out.position();
		out.writeInt(0);
		writeContent(out, message);
		out.putInt(start, out.position() - start - Integer.BYTES);
	}

	/**
	 * Write the type and fields of a message without any framing.
	 */
	void writeContent(ByteWriter out, M message) {
		WireFormat<? extends M> type = this.byClass.get(message.getClass());
		if (type == null) {
			throw new IllegalArgumentException("No message code is registered for " + message.getClass());
		}
		out.writeByte(type.code());
		type.write(out, message);
	}

	M readContent(ByteReader in) throws MalformedDataException {
		int code = in.readByte();
		WireFormat<? extends M> type = this.byCode.get(code);
		if (type == null) {
			throw new MalformedDataException("Unknown message code " + code);
		}
		return type.read(in);
	}

	public void seal(ByteWriter out, int start, int end) {
		CRC32C checksum = new CRC32C();
		checksum.update(out.buffer(), start, CHECKSUM_OFFSET);
		checksum.update(out.buffer(), start + FRAME_HEADER_BYTES, end - start - FRAME_HEADER_BYTES);
		out.putInt(start + CHECKSUM_OFFSET, (int) checksum.getValue());
	}

	public List<M> read(ByteBuffer frame) throws MalformedDataException {
		check(frame);
		ByteReader in = ByteReader.of(frame, this.version);
		in.skip(FRAME_HEADER_BYTES);
		List<M> messages = new ArrayList<>(Math.min(16, in.remaining() / MIN_MESSAGE_BYTES));
		while (in.remaining() > 0) {
			int length = in.readInt();
			int before = in.remaining();
			messages.add(readContent(in));
			if (before - in.remaining() != length) {
				throw new MalformedDataException(
						"A message declares " + length + " bytes, but has " + (before - in.remaining()));
			}
		}
		return messages;
	}

	private void check(ByteBuffer frame) throws MalformedDataException {
		if (frame.remaining() < FRAME_HEADER_BYTES) {
			throw new MalformedDataException(
					"A frame of " + frame.remaining() + " bytes is shorter than the frame header");
		}
		int start = frame.position();
		if (frame.get(start) != VERSION || frame.get(start + 1) != 0) {
			throw new MalformedDataException(
					"Unsupported frame version " + frame.get(start) + " or flags " + frame.get(start + 1));
		}
		CRC32C checksum = new CRC32C();
		checksum.update(frame.slice(start, CHECKSUM_OFFSET));
		checksum.update(frame.slice(start + FRAME_HEADER_BYTES, frame.remaining() - FRAME_HEADER_BYTES));
		if ((int) checksum.getValue() != frame.getInt(start + CHECKSUM_OFFSET)) {
			throw new MalformedDataException("The frame checksum does not match");
		}
	}

	/**
	 * Wire format of one message type.
	 *
	 * @param code the byte that identifies the type; never reused for another type
	 * @param since the protocol version that introduced the type, or 0 if all versions
	 * have it
	 */
	public record WireFormat<M extends Message>(int code, Class<M> type, BiConsumer<ByteWriter, M> body,
			ByteReader.Decoder<M> reader, int since) {

		WireFormat(int code, Class<M> type, BiConsumer<ByteWriter, M> body, ByteReader.Decoder<M> reader) {
			this(code, type, body, reader, 0);
		}

		/**
		 * Return a copy of this format for a message type that earlier protocol versions
		 * do not have.
		 * @param version the protocol version that introduced the type
		 */
		WireFormat<M> since(int version) {
			return new WireFormat<>(this.code, this.type, this.body, this.reader, version);
		}

		void write(ByteWriter out, Message message) {
			if (this.since > out.version()) {
				throw new NotInVersionException(this.type.getSimpleName(), out.version());
			}
			this.body.accept(out, this.type.cast(message));
		}

		M read(ByteReader in) throws MalformedDataException {
			if (this.since > in.version()) {
				throw new MalformedDataException(
						"Protocol version " + in.version() + " does not support " + this.type.getSimpleName());
			}
			return this.reader.read(in);
		}

	}

}
