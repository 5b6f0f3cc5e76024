package dev.viewstamped.internal.feature.session;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.spi.codec.ByteWriter;

/** Hashes strings into short keys that do not reveal them. */
public final class Digests {

	private Digests() {
	}

	/** Return the first half of the SHA-256 hash of some texts. */
	public static UUID of(String... texts) {
		ByteWriter out = new ByteWriter(256);
		out.writeList(List.of(texts), SessionFields::writeText);
		try {
			ByteBuffer hash = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(out.toByteArray()));
			return new UUID(hash.getLong(), hash.getLong());
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("SHA-256 is not available in this JVM", ex);
		}
	}

}
