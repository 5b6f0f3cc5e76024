package dev.viewstamped;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Comparator;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A position in the history of a group, which a causal read is guaranteed to reach (VR
 * Revisited §6.3.2). {@link CommandResult#token()} and {@link QueryResult#token()} return
 * it in {@linkplain #encode() encoded} form. {@linkplain #parse Parse} two tokens to find
 * out which is later.
 * <p>
 * The natural order sorts the tokens of one group from earliest to latest. Tokens of
 * different groups are sorted by group ID, which says nothing about time.
 *
 * @param groupId the ID of the group
 * @param epoch the epoch in which the state was observed
 * @param opNumber the op-number of the last command in that state
 */
public record ReadToken(UUID groupId, long epoch, long opNumber) implements Comparable<ReadToken> {

	/**
	 * The token of a caller that has not seen any state. Every state of every group
	 * satisfies it.
	 */
	public static final ReadToken NOTHING_SEEN = new ReadToken(new UUID(0, 0), 0, 0);

	private static final Comparator<ReadToken> ORDER = Comparator.comparing(ReadToken::groupId)
		.thenComparingLong(ReadToken::opNumber)
		.thenComparingLong(ReadToken::epoch);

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
	 * Encode the token as an opaque string that is safe for URLs and headers.
	 * @return the encoded token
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
	 * Parse a string that {@link #encode()} returned.
	 * @param token the encoded token
	 * @return the token
	 * @throws IllegalArgumentException if the string is not a valid token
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

	/**
	 * Return whether this token is later than another token of the same group.
	 * @param other the token to compare with
	 * @return {@code false} if this token is not later, or if the groups differ
	 */
	public boolean isAfter(ReadToken other) {
		return this.groupId.equals(other.groupId) && this.opNumber > other.opNumber;
	}

	@Override
	public int compareTo(ReadToken other) {
		return ORDER.compare(this, other);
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
		return new IllegalArgumentException("'" + shown + "' is not a valid read token. Pass the unmodified token "
				+ "from a CommandResult or QueryResult of this group", cause);
	}

}
