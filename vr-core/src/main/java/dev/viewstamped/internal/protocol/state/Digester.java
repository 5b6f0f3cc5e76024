package dev.viewstamped.internal.protocol.state;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.function.IntConsumer;

import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.spi.codec.Sha256;

/**
 * Computes the SHA-256 digests of checkpoint pages. Not thread-safe.
 */
final class Digester {

	static final int LENGTH = 32;

	private final MessageDigest sha256;

	private final IntConsumer onPage;

	Digester() {
		this((_) -> {
		});
	}

	/**
	 * Create a digester that reports its progress.
	 * @param onPage receives the length of each page
	 */
	Digester(IntConsumer onPage) {
		this.onPage = onPage;
		this.sha256 = Sha256.create();
	}

	Digest digest(byte[] bytes) {
		this.onPage.accept(bytes.length);
		return read(this.sha256.digest(bytes));
	}

	static Digest read(byte[] bytes) {
		ByteBuffer buffer = ByteBuffer.wrap(bytes);
		return new Digest(buffer.getLong(), buffer.getLong(), buffer.getLong(), buffer.getLong());
	}

	static byte[] bytes(Digest digest) {
		return ByteBuffer.allocate(LENGTH)
			.putLong(digest.first())
			.putLong(digest.second())
			.putLong(digest.third())
			.putLong(digest.fourth())
			.array();
	}

}
