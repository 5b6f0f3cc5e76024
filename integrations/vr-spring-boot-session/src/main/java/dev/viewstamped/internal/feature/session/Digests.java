package dev.viewstamped.internal.feature.session;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.Sha256;

/** Hashes strings into short keys that do not reveal them. */
public final class Digests {

	private Digests() {
	}

	/** Return the first half of the SHA-256 hash of some texts. */
	public static UUID of(String... texts) {
		ByteWriter out = new ByteWriter(256);
		out.writeList(List.of(texts), SessionFields::writeText);
		return Sha256.keyOf(out.toByteArray());
	}

}
