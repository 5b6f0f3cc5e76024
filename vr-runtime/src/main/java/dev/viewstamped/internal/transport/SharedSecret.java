package dev.viewstamped.internal.transport;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.stream.Stream;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import dev.viewstamped.internal.spi.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Signs and verifies handshake transcripts and the commands between groups with
 * HMAC-SHA256, so that the sender proves that it knows the shared secret without sending
 * it. Without a secret, a signature is empty. While the secret is rotated, the signatures
 * of further secrets are accepted too.
 */
public final class SharedSecret {

	private static final String ALGORITHM = "HmacSHA256";

	private static final byte[] NO_SIGNATURE = new byte[0];

	private final @Nullable SecretKeySpec key;

	private final List<SharedSecret> alsoAccepted;

	/**
	 * Create a secret.
	 * @param secret the secret that signs, or {@code null} for no authentication
	 * @param alsoAccepted secrets that only verify. Those that are {@code null} or blank
	 * are ignored
	 */
	public SharedSecret(@Nullable String secret, @Nullable String... alsoAccepted) {
		this.alsoAccepted = Stream.of(alsoAccepted).filter(StringUtils::hasText).map(SharedSecret::new).toList();
		this.key = (secret != null && !secret.isEmpty())
				? new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM) : null;
	}

	public boolean isSet() {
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
	public boolean verify(byte[] signature, String purpose, byte[]... parts) {
		return signerOf(signature, purpose, parts) != null;
	}

	/**
	 * Find the accepted secret that produced a signature. The reply must be signed with
	 * the same secret, so that the sender can verify it.
	 * @return the secret, or {@code null} if the signature is not valid
	 */
	@Nullable SharedSecret signerOf(byte[] signature, String purpose, byte[]... parts) {
		return Stream.concat(Stream.of(this), this.alsoAccepted.stream())
			.filter((secret) -> MessageDigest.isEqual(secret.sign(purpose, parts), signature))
			.findFirst()
			.orElse(null);
	}

}
