package dev.viewstamped.sample.config.secret;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.EntryId;

/**
 * Encrypts values with AES-256-GCM. The path of the entry is authenticated, so a
 * ciphertext is valid only for its own entry.
 * <p>
 * The nonce is an HMAC of the request's seed, the path and the value. A retry with the
 * same seed therefore produces the same ciphertext, and different values never share a
 * nonce.
 */
final class EncryptionKey {

	private static final int KEY_BYTES = 32;

	private static final int NONCE_BYTES = 12;

	private static final int TAG_BITS = 128;

	private static final String HMAC = "HmacSHA256";

	private final String id;

	private final SecretKeySpec cipherKey;

	private final byte[] nonceKey;

	EncryptionKey(String id, String base64) {
		byte[] bytes = decode(base64);
		if (bytes.length != KEY_BYTES) {
			throw new IllegalArgumentException("config.secrets.keys." + id + " must be " + KEY_BYTES
					+ " bytes in Base64. Generate a key with: openssl rand -base64 " + KEY_BYTES);
		}
		this.id = id;
		this.cipherKey = new SecretKeySpec(hmac(bytes, "cipher"), "AES");
		this.nonceKey = hmac(bytes, "nonce");
	}

	private static byte[] decode(String base64) {
		// The decoder's own message would quote a character of the key
		return base64.strip().matches("[A-Za-z0-9+/]{43}=?") ? Base64.getDecoder().decode(base64.strip()) : new byte[0];
	}

	Content encrypt(EntryId entry, String value, String seed) {
		byte[] nonce = Arrays.copyOf(hmac(this.nonceKey, seed, entry.path(), value), NONCE_BYTES);
		try {
			byte[] sealed = cipher(Cipher.ENCRYPT_MODE, nonce, entry).doFinal(value.getBytes(StandardCharsets.UTF_8));
			byte[] stored = ByteBuffer.allocate(NONCE_BYTES + sealed.length).put(nonce).put(sealed).array();
			return new Content(Base64.getEncoder().encodeToString(stored), this.id);
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("AES-GCM is not available", ex);
		}
	}

	static boolean isWellFormed(String ciphertext) {
		try {
			return Base64.getDecoder().decode(ciphertext).length >= NONCE_BYTES + TAG_BITS / Byte.SIZE;
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

	/**
	 * Decrypt a value.
	 * @return the value, or an empty optional if this key did not encrypt it for this
	 * entry
	 */
	Optional<String> decrypt(EntryId entry, String ciphertext) {
		byte[] stored = Base64.getDecoder().decode(ciphertext);
		try {
			return Optional.of(new String(cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(stored, NONCE_BYTES), entry)
				.doFinal(stored, NONCE_BYTES, stored.length - NONCE_BYTES), StandardCharsets.UTF_8));
		}
		catch (AEADBadTagException ex) {
			return Optional.empty();
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("AES-GCM is not available", ex);
		}
	}

	private Cipher cipher(int mode, byte[] nonce, EntryId entry) throws GeneralSecurityException {
		Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
		cipher.init(mode, this.cipherKey, new GCMParameterSpec(TAG_BITS, nonce));
		cipher.updateAAD(entry.path().getBytes(StandardCharsets.UTF_8));
		return cipher;
	}

	private static byte[] hmac(byte[] key, String... parts) {
		try {
			Mac mac = Mac.getInstance(HMAC);
			mac.init(new SecretKeySpec(key, HMAC));
			for (String part : parts) {
				byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
				mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
				mac.update(bytes);
			}
			return mac.doFinal();
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(HMAC + " is not available", ex);
		}
	}

}
