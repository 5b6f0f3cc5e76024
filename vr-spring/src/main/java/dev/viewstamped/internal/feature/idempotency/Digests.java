package dev.viewstamped.internal.feature.idempotency;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;

import dev.viewstamped.internal.spi.codec.Sha256;

/**
 * Computes SHA-256 digests of sequences, so that different sequences have different
 * digests even if their concatenations are equal. The digests are stored, so the format
 * must never change.
 */
final class Digests {

	static final int BYTES = 32;

	private final MessageDigest sha256;

	Digests() {
		this.sha256 = Sha256.create();
	}

	byte[] ofStrings(List<String> parts) {
		return of(parts.stream().map(Digests::bytesOf).toList());
	}

	byte[] of(List<byte[]> parts) {
		for (byte[] part : parts) {
			this.sha256.update(bytesOf(part.length));
			this.sha256.update(part);
		}
		return this.sha256.digest();
	}

	static byte[] bytesOf(int number) {
		return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
	}

	/**
	 * Encode text as UTF-16. Unlike a charset, this keeps unpaired surrogates.
	 */
	static byte[] bytesOf(String text) {
		ByteBuffer bytes = ByteBuffer.allocate(text.length() * Character.BYTES);
		bytes.asCharBuffer().put(text);
		return bytes.array();
	}

}
