package dev.viewstamped.internal.transport;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import dev.viewstamped.internal.protocol.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * Signs and verifies handshake transcripts and the commands between groups with
 * HMAC-SHA256, so that the sender proves that it knows the shared secret without sending
 * it. Without a secret, a signature is empty.
 */
public final class SharedSecret {

	private static final String ALGORITHM = "HmacSHA256";

	private static final byte[] NO_SIGNATURE = new byte[0];

	private final @Nullable SecretKeySpec key;

	public SharedSecret(@Nullable String secret) {
		this.key = (secret != null && !secret.isEmpty())
				? new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM) : null;
	}

	boolean isSet() {
		return this.key != null;
	}

	/**
	 * Sign a message.
	 * @param purpose a label that binds the signature to one purpose, making it invalid
	 * for any other
	 */
	public byte[] sign(String purpose, byte[]... parts) {
		if (this.key == null) {
			return NO_SIGNATURE;
		}
		try {
			Mac mac = Mac.getInstance(ALGORITHM);
			mac.init(this.key);
			ByteWriter lengths = new ByteWriter(1 << 10);
			lengths.writeString(purpose);
			for (byte[] part : parts) {
				lengths.writeInt(part.length);
			}
			mac.update(lengths.toByteArray());
			for (byte[] part : parts) {
				mac.update(part);
			}
			return mac.doFinal();
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ALGORITHM + " is not available in this JVM", ex);
		}
	}

	/**
	 * Verify a signature in constant time.
	 * @param purpose the purpose for which it must have been created
	 */
	boolean verify(byte[] signature, String purpose, byte[]... parts) {
		return MessageDigest.isEqual(sign(purpose, parts), signature);
	}

}
