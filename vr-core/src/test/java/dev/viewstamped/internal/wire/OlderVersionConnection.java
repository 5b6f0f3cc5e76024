package dev.viewstamped.internal.wire;

import java.nio.ByteBuffer;

import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.codec.NotInVersionException;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the effect on a message of a connection to an older release.
 */
public final class OlderVersionConnection {

	private static final int MAX_BYTES = 1 << 24;

	private final MessageCodec<PeerMessage> codec;

	/**
	 * Create a connection.
	 * @param version the protocol version of the connection
	 */
	public OlderVersionConnection(int version) {
		this.codec = new MessageCodec<>(PeerMessageCodec.types()).of(version);
	}

	/**
	 * Encode a message and decode it as the other side would.
	 * @param message the message
	 * @return the message without its newer fields, or {@code null} if this version
	 * cannot express it
	 */
	public @Nullable PeerMessage transmit(PeerMessage message) {
		ByteWriter out = this.codec.writer(MAX_BYTES);
		this.codec.writeHeader(out);
		try {
			this.codec.write(out, message);
		}
		catch (NotInVersionException ex) {
			return null;
		}
		this.codec.seal(out, 0, out.position());
		try {
			return this.codec.read(ByteBuffer.wrap(out.buffer(), 0, out.position())).get(0);
		}
		catch (MalformedDataException ex) {
			throw new IllegalStateException("An older release cannot read " + message, ex);
		}
	}

}
