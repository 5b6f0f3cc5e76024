package dev.viewstamped.internal.spi.codec;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;

/** The SHA-256 hash function, which every Java platform supports. */
public final class Sha256 {

	private Sha256() {
	}

	public static MessageDigest create() {
		try {
			return MessageDigest.getInstance("SHA-256");
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("SHA-256 is not available in this JVM", ex);
		}
	}

	/**
	 * Return the first 128 bits of a hash, as a short key that does not reveal the bytes.
	 */
	public static UUID keyOf(byte[] bytes) {
		ByteBuffer hash = ByteBuffer.wrap(create().digest(bytes));
		return new UUID(hash.getLong(), hash.getLong());
	}

}
