package dev.viewstamped.internal.service.common;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Header;
import org.jspecify.annotations.Nullable;

/**
 * Token of a causal read (VR Revisited §6.3.2): the position of the state that its caller
 * has seen. A later causal read sees at least that.
 *
 * @param groupId the group whose state it is
 * @param epoch the epoch in which it was seen
 * @param opNumber op-number of the last command in it
 */
public record ReadToken(UUID groupId, long epoch, long opNumber) {

	/**
	 * Token of a caller who has seen nothing, of whatever group: any state is late enough
	 * for it.
	 */
	public static final ReadToken NOTHING_SEEN = new ReadToken(Header.NO_GROUP, 0, 0);

	private static final byte VERSION = 1;

	private static final int LENGTH = 1 + 4 * Long.BYTES;

	private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();

	public ReadToken {
		if (epoch < 0 || opNumber < 0) {
			throw new IllegalArgumentException(
					"Epoch " + epoch + " and op-number " + opNumber + " of a read token must not be negative");
		}
	}

	/**
	 * The token as an opaque text that may stand in a URL or a header.
	 * @return the text
	 */
	public String encode() {
		ByteBuffer bytes = ByteBuffer.allocate(LENGTH)
			.put(VERSION)
			.putLong(this.groupId.getMostSignificantBits())
			.putLong(this.groupId.getLeastSignificantBits())
			.putLong(this.epoch)
			.putLong(this.opNumber);
		return ENCODER.encodeToString(bytes.array());
	}

	/**
	 * Read what {@link #encode()} wrote.
	 * @param token the text
	 * @return the token
	 * @throws IllegalArgumentException if the text is no token
	 */
	public static ReadToken parse(String token) {
		ByteBuffer bytes = ByteBuffer.wrap(decode(token));
		if (bytes.remaining() != LENGTH || bytes.get() != VERSION) {
			throw malformed(token, null);
		}
		try {
			return new ReadToken(new UUID(bytes.getLong(), bytes.getLong()), bytes.getLong(), bytes.getLong());
		}
		catch (IllegalArgumentException ex) {
			throw malformed(token, ex);
		}
	}

	private static byte[] decode(String token) {
		try {
			return Base64.getUrlDecoder().decode(token);
		}
		catch (IllegalArgumentException ex) {
			throw malformed(token, ex);
		}
	}

	private static IllegalArgumentException malformed(String token, @Nullable Exception cause) {
		String shown = (token.length() <= 100) ? token : token.substring(0, 100) + "…";
		return new IllegalArgumentException("'" + shown
				+ "' is not a read token. Pass the token of a CommandResult or QueryResult of this group unchanged",
				cause);
	}

}
