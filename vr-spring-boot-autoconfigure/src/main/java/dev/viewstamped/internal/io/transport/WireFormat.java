package dev.viewstamped.internal.io.transport;

import java.util.function.BiConsumer;

import dev.viewstamped.internal.protocol.codec.ByteReader;
import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.codec.NotInVersionException;
import dev.viewstamped.internal.protocol.message.Message;

/**
 * Wire format of one type of message.
 *
 * @param code the byte that stands for it; never given to another kind
 * @param since the first version of the protocol that has it; 0 if all have
 */
record WireFormat<M extends Message>(int code, Class<M> type, BiConsumer<ByteWriter, M> body,
		ByteReader.Decoder<M> reader, int since) {

	WireFormat(int code, Class<M> type, BiConsumer<ByteWriter, M> body, ByteReader.Decoder<M> reader) {
		this(code, type, body, reader, 0);
	}

	/**
	 * The same format of a message that earlier versions do not know.
	 * @param version the first version that has it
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
