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

import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * JSON codec for one Java type, which uses a fast path for simple values and falls back
 * to Jackson.
 */
public final class JsonType implements MessageJson {

	/** Extra capacity for a value that is slightly larger than the previous one. */
	private static final int SPARE_BYTES = 32;

	private static final int MAX_EXPECTED_BYTES = 512;

	private final JavaType type;

	private final ObjectWriter writer;

	private final ObjectReader reader;

	private final @Nullable PlainType plain;

	private final Supplier<Predicate<Object>> lossless;

	private final Supplier<Boolean> untyped;

	/**
	 * The expected size of a serialized value. This field is only a sizing hint, so data
	 * races are harmless.
	 */
	private int expectedBytes;

	public JsonType(JsonMapper mapper, JavaType type) {
		this.type = type;
		this.writer = mapper.writerFor(type);
		this.reader = mapper.readerFor(type);
		this.plain = new PlainTypes(mapper).of(type.getRawClass());
		this.lossless = SingletonSupplier.of(() -> new LosslessValues(mapper).of(type))::obtain;
		this.untyped = SingletonSupplier.of(() -> new JsonCheck(mapper).findsObjectIn(type))::obtain;
	}

	/**
	 * Create the codec for the type of a parameter or a result, which may be primitive.
	 */
	public static JsonType boxing(JsonMapper mapper, JavaType type) {
		Class<?> wrapper = type.hasRawClass(void.class) ? Void.class
				: ClassUtils.resolvePrimitiveIfNecessary(type.getRawClass());
		return new JsonType(mapper, type.hasRawClass(wrapper) ? type : mapper.constructType(wrapper));
	}

	public JavaType type() {
		return this.type;
	}

	@Override
	public Class<?> rawClass() {
		return this.type.getRawClass();
	}

	/**
	 * Return the fast-path codec, or {@code null} if the type requires Jackson.
	 */
	@Nullable PlainType plain() {
		return this.plain;
	}

	ObjectReader reader() {
		return this.reader;
	}

	@Override
	public String simpleName() {
		return this.type.getRawClass().getSimpleName();
	}

	/**
	 * Serialize a value.
	 * @param prefix the bytes that precede the JSON
	 * @return those bytes, followed by the JSON
	 */
	byte[] write(byte[] prefix, Object value) {
		byte[] plainJson = writePlain(prefix, value);
		return (plainJson != null) ? plainJson : writeWithJackson(prefix, value);
	}

	private byte[] writeWithJackson(byte[] prefix, Object value) {
		byte[] json = this.writer.writeValueAsBytes(value);
		if (prefix.length == 0) {
			return json;
		}
		byte[] bytes = new byte[prefix.length + json.length];
		System.arraycopy(prefix, 0, bytes, 0, prefix.length);
		System.arraycopy(json, 0, bytes, prefix.length, json.length);
		return bytes;
	}

	@Override
	public byte[] writeLossless(byte[] prefix, Object value, Purpose purpose) {
		byte[] plainJson = writePlain(prefix, value);
		return (plainJson != null) ? plainJson : translatingFailures(() -> {
			byte[] bytes = writeWithJackson(prefix, value);
			checkWritten(value, bytes, prefix.length, purpose);
			return bytes;
		});
	}

	/**
	 * Verify the output of {@link #write}, unless the value is known to be lossless.
	 * @throws IllegalArgumentException if the output would deserialize to a different
	 * value
	 */
	void checkWritten(Object value, byte[] bytes, int start, Purpose purpose) {
		if (!this.lossless.get().test(value)) {
			check(value, bytes, start,
					(purpose == Purpose.READ && this.untyped.get()) ? Purpose.READ_UNTYPED : purpose);
		}
	}

	/**
	 * Verify that the JSON deserializes to the given value.
	 * @throws IllegalArgumentException if it deserializes to a different value
	 */
	void check(Object value, byte[] bytes, int start, Purpose purpose) {
		Difference difference = RoundTripCheck.compare(value, read(bytes, start), purpose);
		if (difference != null) {
			throw new UnwritableJsonException(this, difference.toString(), null);
		}
	}

	/**
	 * Run a serialization step, and translate any Jackson failure into an explanation.
	 * @throws IllegalArgumentException if the value cannot be serialized, or cannot be
	 * deserialized for verification
	 */
	byte[] translatingFailures(Supplier<byte[]> step) {
		try {
			return step.get();
		}
		catch (JacksonException | StackOverflowError ex) {
			throw new UnwritableJsonException(this, ExactJson.explain(ex), ex);
		}
	}

	/**
	 * Serialize a value on the fast path, which is always lossless.
	 * @param prefix the bytes that precede the JSON
	 * @return those bytes followed by the JSON, or {@code null} if the value requires
	 * Jackson
	 */
	byte @Nullable [] writePlain(byte[] prefix, Object value) {
		PlainType plainType = plainTypeOf(value);
		if (plainType == null) {
			return null;
		}
		ByteWriter out = new ByteWriter(this.expectedBytes);
		out.writeRaw(prefix);
		if (!plainType.write(value, out)) {
			return null;
		}
		if (out.position() > this.expectedBytes) {
			this.expectedBytes = Math.min(MAX_EXPECTED_BYTES, out.position() + SPARE_BYTES);
		}
		return out.toByteArray();
	}

	private @Nullable PlainType plainTypeOf(Object value) {
		return (value.getClass() == this.type.getRawClass()) ? this.plain : null;
	}

	@Override
	public @Nullable Object read(byte[] bytes, int start) {
		Object value = readPlain(bytes, start);
		return (value != null) ? value : this.reader.readValue(bytes, start, bytes.length - start);
	}

	/**
	 * Deserialize a value on the fast path.
	 * @return the value, or {@code null} if the JSON differs from what the fast path
	 * writes, for example because it has additional properties
	 */
	@Nullable Object readPlain(byte[] bytes, int start) {
		if (this.plain == null) {
			return null;
		}
		PlainInput in = new PlainInput(bytes, start);
		Object value = this.plain.read(in);
		return (value != PlainType.UNSUPPORTED && in.isAtEnd()) ? value : null;
	}

	@Override
	public Set<String> unknownProperties(byte[] bytes, int start) {
		Set<String> names = new HashSet<>();
		collectingUnknown(this.reader, names).readValue(bytes, start, bytes.length - start);
		return names;
	}

	/**
	 * Return a reader that adds the names of unknown properties to a set.
	 */
	static ObjectReader collectingUnknown(ObjectReader reader, Set<String> names) {
		return reader.withHandler(new DeserializationProblemHandler() {

			@Override
			public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser,
					ValueDeserializer<?> deserializer, Object object, String name) {
				names.add(name);
				parser.skipChildren();
				return true;
			}

		});
	}

	@Override
	public String toString() {
		return this.type.toCanonical();
	}

}
