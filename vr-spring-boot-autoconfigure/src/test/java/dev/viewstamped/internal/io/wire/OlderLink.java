package dev.viewstamped.internal.io.wire;

import java.nio.ByteBuffer;

import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.codec.NotInVersionException;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import org.jspecify.annotations.Nullable;

/**
 * What remains of a message on a link whose other end is of an older release.
 */
public final class OlderLink {

	private static final int MAX_BYTES = 1 << 24;

	private final MessageCodec<PeerMessage> codec;

	/**
	 * Create a link.
	 * @param version the version of the protocol that it has
	 */
	public OlderLink(int version) {
		this.codec = new MessageCodec<>(PeerMessageCodec.types()).of(version);
	}

	/**
	 * Write a message and read it at the other end.
	 * @param message the message
	 * @return the same without what is newer; {@code null} if that cannot be said at all
	 */
	public @Nullable PeerMessage carry(PeerMessage message) {
		ByteWriter out = this.codec.writer(MAX_BYTES);
		this.codec.begin(out);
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
