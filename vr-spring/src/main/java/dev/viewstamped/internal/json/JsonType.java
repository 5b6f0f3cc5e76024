package dev.viewstamped.internal.json;

import java.io.OutputStream;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

import dev.viewstamped.internal.json.check.Difference;
import dev.viewstamped.internal.json.check.JsonCheck;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.json.direct.DirectCodec;
import dev.viewstamped.internal.json.direct.DirectCodecs;
import dev.viewstamped.internal.json.direct.JsonInput;
import dev.viewstamped.internal.json.direct.JsonOutput;
import dev.viewstamped.internal.json.mapper.ExactJson;
import dev.viewstamped.internal.json.mapper.IgnoredNames;
import dev.viewstamped.internal.json.mapper.UnknownPropertyHandler;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.spi.codec.SizeLimitException;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * JSON codec for one Java type. It tries the faster {@link DirectCodec} first, and falls
 * back to Jackson for JSON in another form than this release writes, types with custom
 * serialization, and all errors. The type is inspected at its first use, unless it is
 * {@link #prepare() prepared}.
 */
public final class JsonType implements PayloadCodec {

	private final JsonMapper mapper;

	private final JavaType type;

	private final Supplier<Boolean> untyped;

	private final boolean entries;

	/** Created lazily without a lock, because racing threads build equivalent codecs. */
	private volatile @Nullable Codecs codecs;

	public JsonType(JsonMapper mapper, JavaType type) {
		this(mapper, type, false);
	}

	/**
	 * Create a codec.
	 * @param entries whether the values that it stores are those of map entries, which
	 * record their {@link IgnoredNames}
	 */
	JsonType(JsonMapper mapper, JavaType type, boolean entries) {
		this.entries = entries;
		this.mapper = mapper;
		this.type = type;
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

	/**
	 * Build the codecs eagerly, which takes milliseconds for each referenced class.
	 */
	public void prepare() {
		codecs();
	}

	private Codecs codecs() {
		Codecs known = this.codecs;
		if (known == null) {
			known = new Codecs(this.mapper.writerFor(this.type), this.mapper.readerFor(this.type),
					DirectCodecs.find(this.mapper, this.type));
			this.codecs = known;
		}
		return known;
	}

	public JavaType type() {
		return this.type;
	}

	@Override
	public Class<?> rawClass() {
		return this.type.getRawClass();
	}

	public @Nullable DirectCodec direct() {
		return codecs().direct();
	}

	ObjectReader reader() {
		return codecs().reader();
	}

	@Override
	public String simpleName() {
		return this.type.getRawClass().getSimpleName();
	}

	/**
	 * Serialize a value without verifying the result.
	 * @param prefix the bytes that precede the JSON
	 * @return those bytes, followed by the JSON
	 */
	public byte[] write(byte[] prefix, Object value) {
		return write(prefix, value, Purpose.STORE);
	}

	private byte[] write(byte[] prefix, Object value, Purpose purpose) {
		JsonOutput out = output(prefix, purpose);
		OutputStream stream = new OutputStream() {

			@Override
			public void write(int next) {
				out.writeByte(next);
			}

			@Override
			public void write(byte[] bytes, int start, int length) {
				out.writeRaw(bytes, start, length);
			}

		};
		try (JsonGenerator generator = codecs().writer().createGenerator(stream)) {
			codecs().writer()
				.writeValue(out.isEntry() ? IgnoredNames.addingTo(generator, this.mapper) : generator, value);
		}
		return out.finish();
	}

	/** A result may be far larger than the heap has room for, so end it early. */
	private JsonOutput output(byte[] prefix, Purpose purpose) {
		return (purpose == Purpose.READ) ? new JsonOutput(prefix, QueryReply.MAX_RESULT_BYTES, false)
				: new JsonOutput(prefix, JsonOutput.MAX_BYTES, this.entries);
	}

	@Override
	public byte[] writeLossless(byte[] prefix, Object value, Purpose purpose) {
		byte[] json = writeDirect(prefix, value, purpose);
		return (json != null) ? json : translatingFailures(() -> {
			byte[] bytes = write(prefix, value, purpose);
			check(value, bytes, prefix.length, purpose);
			return bytes;
		});
	}

	/**
	 * Verify that the JSON deserializes to the given value.
	 * @throws IllegalArgumentException if it deserializes to a different value
	 */
	void check(Object value, byte[] bytes, int start, Purpose purpose) {
		Difference difference = compare(value, read(bytes, start), purpose);
		if (difference != null) {
			throw new UnwritableJsonException(this, difference.toString(), null);
		}
	}

	@Nullable Difference compare(Object value, @Nullable Object read, Purpose purpose) {
		return (value == read) ? null
				: RoundTripCheck.compare(value, read,
						(purpose == Purpose.READ && this.untyped.get()) ? Purpose.READ_UNTYPED : purpose,
						this.mapper.deserializationConfig());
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
		catch (JacksonException | SizeLimitException | StackOverflowError ex) {
			throw (NestedExceptionUtils.getMostSpecificCause(ex) instanceof SizeLimitException limit) ? tooLarge(limit)
					: new UnwritableJsonException(this, ExactJson.explain(ex), ex);
		}
	}

	private UnwritableJsonException tooLarge(SizeLimitException cause) {
		return new UnwritableJsonException(this,
				"it exceeds the fixed limit of %s bytes".formatted(QueryReply.MAX_RESULT_BYTES), cause);
	}

	/**
	 * Serialize a value with the direct codec, and verify that it survives the round
	 * trip.
	 * @param prefix the bytes that precede the JSON
	 * @return those bytes followed by the JSON, or {@code null} if Jackson must serialize
	 * the value or explain what is wrong with it
	 */
	public byte @Nullable [] writeDirect(byte[] prefix, Object value, Purpose purpose) {
		DirectCodec direct = direct();
		if (direct == null) {
			return null;
		}
		JsonOutput out = output(prefix, purpose);
		try {
			return (compare(value, direct.write(value, out), purpose) == null) ? out.finish() : null;
		}
		catch (SizeLimitException ex) {
			throw tooLarge(ex);
		}
		catch (Exception | StackOverflowError _) {
			return null;
		}
	}

	/**
	 * Normalize JSON by reading it and writing it again with the direct codec.
	 * @return the JSON that the unmodified value would have, or {@code null} if that
	 * requires Jackson
	 */
	byte @Nullable [] normalizeDirect(byte[] json) {
		Object value = readDirect(json, 0, json.length);
		DirectCodec direct = direct();
		if (value == null || direct == null) {
			return null;
		}
		JsonOutput out = output(new byte[0], Purpose.STORE);
		try {
			direct.write(value, out);
			return out.finish();
		}
		catch (Exception | StackOverflowError _) {
			return null;
		}
	}

	@Override
	public @Nullable Object read(byte[] bytes, int start) {
		return read(bytes, start, bytes.length);
	}

	@Nullable Object read(byte[] bytes, int start, int end) {
		Object value = readDirect(bytes, start, end);
		return (value != null) ? value : readWithJackson(bytes, start, end);
	}

	public @Nullable Object readWithJackson(byte[] bytes, int start, int end) {
		return new UnreadProperties(this.mapper, reader(), false).read(bytes, start, end);
	}

	/**
	 * Deserialize a value with the direct codec.
	 * @return the value, or {@code null} if Jackson must read the JSON, for example
	 * because it has additional properties
	 */
	public @Nullable Object readDirect(byte[] bytes, int start, int end) {
		DirectCodec direct = direct();
		if (direct == null) {
			return null;
		}
		JsonInput in = new JsonInput(bytes, start, end);
		try {
			Object value = direct.readNullable(in);
			in.expectEnd();
			return value;
		}
		catch (Exception | StackOverflowError _) {
			return null;
		}
	}

	/** Return whether JSON is readable only because an unknown property is null. */
	boolean dependsOnNull(byte[] json) {
		try {
			if (readDirect(json, 0, json.length) == null) {
				new UnreadProperties(this.mapper, reader(), true).read(json, 0, json.length);
			}
			return false;
		}
		catch (RenamedPropertyException _) {
			return true;
		}
	}

	@Override
	public Set<String> unknownProperties(byte[] bytes, int start) {
		Set<String> names = new HashSet<>();
		collectingUnknown(reader(), names).readValue(bytes, start, bytes.length - start);
		return names;
	}

	/**
	 * Describe the properties of stored JSON that this release does not read, and would
	 * lose by discarding the JSON. Null values and properties that this release only
	 * writes are ignored.
	 * @return the problem with its remedy, or {@code null} if nothing would be lost
	 */
	public @Nullable String lossIn(byte[] bytes, int start) {
		if (readDirect(bytes, start, bytes.length) != null) {
			return null;
		}
		Set<String> lost = new TreeSet<>();
		Object value = collectingUnknown(reader(), lost, false).readValue(bytes, start, bytes.length - start);
		if (!lost.isEmpty()) {
			lost.removeAll(writtenButNotRead(value));
		}
		return lost.isEmpty() ? null
				: ("%s does not know the stored properties %s. They may belong to a nested object. Deploy a release that "
						+ "reads them, for example with @JsonAlias, or that names them in @JsonIgnoreProperties")
					.formatted(simpleName(), UserText.of(lost));
	}

	private Set<String> writtenButNotRead(Object value) {
		try {
			return unknownProperties(codecs().writer().writeValueAsBytes(value), 0);
		}
		catch (RuntimeException | StackOverflowError _) {
			// The value cannot be serialized, so assume it has no write-only properties
			return Set.of();
		}
	}

	/**
	 * Return a reader that adds the names of unknown properties to a set.
	 */
	static ObjectReader collectingUnknown(ObjectReader reader, Set<String> names) {
		return collectingUnknown(reader, names, true);
	}

	private static ObjectReader collectingUnknown(ObjectReader reader, Set<String> names, boolean withNulls) {
		return reader.withHandler(new UnknownPropertyHandler() {

			@Override
			protected void onUnknown(String name, JsonParser parser, ValueDeserializer<?> deserializer,
					DeserializationContext context) {
				if (withNulls || !parser.hasToken(JsonToken.VALUE_NULL)) {
					names.add(name);
				}
			}

		});
	}

	@Override
	public String toString() {
		return this.type.toCanonical();
	}

	private record Codecs(ObjectWriter writer, ObjectReader reader, @Nullable DirectCodec direct) {
	}

}
