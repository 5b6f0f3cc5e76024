package dev.viewstamped.internal.feature.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

import org.springframework.core.io.ClassPathResource;
import org.springframework.util.Assert;

/**
 * The stored form of a serialized attribute: a byte that names the encoding, the
 * uncompressed length, and the data.
 * <p>
 * The class descriptors of Java serialization repeat in every session, but not within
 * one, so DEFLATE gets a preset dictionary with those of Spring Security and the JDK. The
 * dictionary must never change, because an attribute that cannot be read logs its user
 * out. A better one needs a new encoding.
 */
public final class PackedAttribute {

	/**
	 * The size limit of a session, so that its end event fits into one log entry.
	 */
	static final int MAX_SESSION_BYTES = 4 * 1024 * 1024;

	private static final int RAW = 0;

	private static final int DEFLATE_WITH_DICTIONARY_1 = 1;

	/** The default level takes up to a third longer, and saves 3 % of the bytes. */
	private static final int LEVEL = 4;

	/** Beyond this size, the time of that level would dominate a request. */
	private static final int LARGE_BYTES = 8 * 1024;

	/** Preparing the dictionary takes longer than replicating so few bytes. */
	private static final int MAX_RAW_BYTES = 192;

	private static final byte[] DICTIONARY_1 = load("dictionary-1.bin");

	private PackedAttribute() {
	}

	private static byte[] load(String name) {
		try {
			return new ClassPathResource(name, PackedAttribute.class).getContentAsByteArray();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Compress bytes, unless they are few, or that makes them no smaller. */
	public static byte[] pack(byte[] plain) {
		if (plain.length <= MAX_RAW_BYTES) {
			return packed(RAW, plain.length, plain, plain.length);
		}
		try (Deflater deflater = new Deflater((plain.length > LARGE_BYTES) ? Deflater.BEST_SPEED : LEVEL, true)) {
			deflater.setDictionary(DICTIONARY_1);
			deflater.setInput(plain);
			deflater.finish();
			byte[] compressed = new byte[plain.length];
			int length = deflater.deflate(compressed);
			return (deflater.finished() && length < plain.length)
					? packed(DEFLATE_WITH_DICTIONARY_1, plain.length, compressed, length)
					: packed(RAW, plain.length, plain, plain.length);
		}
	}

	private static byte[] packed(int encoding, int plainLength, byte[] data, int length) {
		ByteWriter out = new ByteWriter(length + 2 * Long.BYTES);
		out.writeByte(encoding);
		out.writeNumber(plainLength);
		out.writeRaw(data, 0, length);
		return out.toByteArray();
	}

	/** Return the uncompressed length, which is what size limits count. */
	static int plainLength(byte[] packed) {
		try {
			ByteReader in = new ByteReader(packed);
			in.readByte();
			int declared = in.readNumber(Integer.MAX_VALUE);
			return Math.max(declared, in.remaining());
		}
		catch (MalformedDataException ex) {
			throw new IllegalArgumentException("The attribute has no valid header", ex);
		}
	}

	/**
	 * Return the original bytes. No more memory is used than the header declares.
	 * @throws IllegalArgumentException if the data is damaged, or has an unknown encoding
	 */
	public static byte[] unpack(byte[] packed) {
		try {
			ByteReader in = new ByteReader(packed);
			int encoding = in.readByte();
			int length = in.readNumber(MAX_SESSION_BYTES);
			int start = packed.length - in.remaining();
			if (encoding == RAW) {
				return Arrays.copyOfRange(packed, start, packed.length);
			}
			Assert.isTrue(encoding == DEFLATE_WITH_DICTIONARY_1,
					() -> "The encoding " + encoding + " is unknown to this release");
			return inflate(packed, start, length);
		}
		catch (MalformedDataException | DataFormatException ex) {
			throw new IllegalArgumentException("The attribute is damaged", ex);
		}
	}

	private static byte[] inflate(byte[] packed, int start, int length) throws DataFormatException {
		Inflater inflater = new Inflater(true);
		try {
			inflater.setDictionary(DICTIONARY_1);
			inflater.setInput(packed, start, packed.length - start);
			byte[] plain = new byte[length];
			if (inflater.inflate(plain) != length || !inflater.finished()) {
				throw new DataFormatException("The data does not have the declared length of " + length + " bytes");
			}
			return plain;
		}
		finally {
			inflater.end();
		}
	}

}
