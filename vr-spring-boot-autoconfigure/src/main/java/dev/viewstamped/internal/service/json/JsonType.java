package dev.viewstamped.internal.service.json;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.service.json.RoundTripCheck.Purpose;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.function.SingletonSupplier;

/**
 * JSON codec for one Java type, which takes a fast path for simple values and falls back
 * to Jackson.
 */
public final class JsonType {

	/** Room for a value that is a little longer than the one before. */
	private static final int SPARE_BYTES = 32;

	private static final int MOST_EXPECTED_BYTES = 512;

	private final JavaType type;

	private final ObjectWriter writer;

	private final ObjectReader reader;

	private final @Nullable PlainType plain;

	private final Supplier<Predicate<Object>> lossless;

	private final Supplier<Boolean> untyped;

	/** Only a guess, so threads may race for it. */
	private int expectedBytes;

	public JsonType(JsonMapper mapper, JavaType type) {
		this.type = type;
		this.writer = mapper.writerFor(type);
		this.reader = mapper.readerFor(type);
		this.plain = new PlainTypes(mapper).of(type.getRawClass());
		this.lossless = SingletonSupplier.of(() -> new LosslessValues(mapper).of(type))::obtain;
		this.untyped = SingletonSupplier.of(() -> new JsonCheck(mapper).findsObjectIn(type))::obtain;
	}

	public JavaType type() {
		return this.type;
	}

	public String simpleName() {
		return this.type.getRawClass().getSimpleName();
	}

	/**
	 * Write a value.
	 * @param before what comes before the JSON
	 * @return both
	 */
	byte[] write(byte[] before, Object value) {
		byte[] plainJson = writePlain(before, value);
		if (plainJson != null) {
			return plainJson;
		}
		byte[] json = this.writer.writeValueAsBytes(value);
		if (before.length == 0) {
			return json;
		}
		byte[] bytes = new byte[before.length + json.length];
		System.arraycopy(before, 0, bytes, 0, before.length);
		System.arraycopy(json, 0, bytes, before.length, json.length);
		return bytes;
	}

	/**
	 * Write a value that must be read back as it is.
	 * @param before what comes before the JSON
	 * @return both
	 * @throws IllegalArgumentException if it would not be; names the place, what is wrong
	 * there, and the cure
	 */
	public byte[] writeExactly(byte[] before, Object value, Purpose purpose) {
		byte[] plainJson = writePlain(before, value);
		return (plainJson != null) ? plainJson : orRefuse(() -> {
			byte[] bytes = write(before, value);
			checkWritten(value, bytes, before.length, purpose);
			return bytes;
		});
	}

	/**
	 * Check what {@link #write} returned for a value, unless it is certain to be exact.
	 * @throws IllegalArgumentException if it would be read as something else
	 */
	void checkWritten(Object value, byte[] bytes, int start, Purpose purpose) {
		if (!this.lossless.get().test(value)) {
			check(value, bytes, start,
					(purpose == Purpose.READ && this.untyped.get()) ? Purpose.READ_UNTYPED : purpose);
		}
	}

	/**
	 * Check that JSON is read as a value.
	 * @throws IllegalArgumentException if it is read as something else
	 */
	void check(Object value, byte[] bytes, int start, Purpose purpose) {
		Difference difference = RoundTripCheck.compare(value, read(bytes, start), purpose);
		if (difference != null) {
			throw new UnwritableJsonException(this, difference.toString(), null);
		}
	}

	/**
	 * Write something, and explain what keeps Jackson from it.
	 * @throws IllegalArgumentException if it cannot be written, or read to check it
	 */
	byte[] orRefuse(Supplier<byte[]> writing) {
		try {
			return writing.get();
		}
		catch (JacksonException | StackOverflowError ex) {
			throw new UnwritableJsonException(this, ExactJson.explain(ex), ex);
		}
	}

	/**
	 * Write a value without Jackson, which is certain to be read back as it is.
	 * @param before what comes before the JSON
	 * @return both; {@code null} if only Jackson can write it
	 */
	byte @Nullable [] writePlain(byte[] before, Object value) {
		PlainType plainType = plainTypeOf(value);
		if (plainType == null) {
			return null;
		}
		ByteWriter out = new ByteWriter(this.expectedBytes);
		out.writeRaw(before);
		if (!plainType.write(value, out)) {
			return null;
		}
		if (out.position() > this.expectedBytes) {
			this.expectedBytes = Math.min(MOST_EXPECTED_BYTES, out.position() + SPARE_BYTES);
		}
		return out.toByteArray();
	}

	private @Nullable PlainType plainTypeOf(Object value) {
		return (value.getClass() == this.type.getRawClass()) ? this.plain : null;
	}

	public @Nullable Object read(byte[] bytes, int start) {
		Object value = readPlain(bytes, start);
		return (value != null) ? value : this.reader.readValue(bytes, start, bytes.length - start);
	}

	/**
	 * Read a value without Jackson.
	 * @return the value; {@code null} if the JSON is not what this class writes without
	 * Jackson, because it has more members for example
	 */
	@Nullable Object readPlain(byte[] bytes, int start) {
		if (this.plain == null) {
			return null;
		}
		PlainInput in = new PlainInput(bytes, start);
		Object value = this.plain.read(in);
		return (value != PlainType.OTHER && in.isAtEnd()) ? value : null;
	}

	/**
	 * The names of members that a class did not know.
	 */
	public Set<String> unknownMembers(byte[] bytes, int start) {
		Set<String> names = new HashSet<>();
		this.reader.withHandler(new DeserializationProblemHandler() {

			@Override
			public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser,
					ValueDeserializer<?> deserializer, Object object, String name) {
				names.add(name);
				parser.skipChildren();
				return true;
			}

		}).readValue(bytes, start, bytes.length - start);
		return names;
	}

	@Override
	public String toString() {
		return this.type.toCanonical();
	}

}
