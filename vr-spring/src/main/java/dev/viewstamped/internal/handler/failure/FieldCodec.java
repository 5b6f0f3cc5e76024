package dev.viewstamped.internal.handler.failure;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

import dev.viewstamped.internal.json.JsonType;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.Assert;

/**
 * Converts the value of an exception's field to JSON and back.
 *
 * @param writer serializes a value, and throws an exception if it cannot
 * @param reader deserializes a value, and throws an exception if it cannot
 */
record FieldCodec(Function<Object, byte[]> writer, Function<byte[], @Nullable Object> reader) {

	/**
	 * The value classes that survive in a field of a more general type, such as
	 * {@code Object}. The list index is sent as a tag, so add new classes at the end.
	 */
	private static final List<Class<?>> SCALARS = List.of(String.class, Boolean.class, Character.class, Byte.class,
			Short.class, Integer.class, Long.class, Float.class, Double.class, BigInteger.class, BigDecimal.class,
			UUID.class, URI.class, Instant.class, Duration.class, LocalDate.class, LocalTime.class, LocalDateTime.class,
			OffsetDateTime.class, ZonedDateTime.class);

	/** The tag byte that marks an encoded value as an enum constant. */
	private static final byte ENUM = 127;

	/**
	 * Create a codec that treats the value like the result of a handler. The first byte
	 * is the position of the value's class in {@link #SCALARS}, or -1 for the declared
	 * type.
	 */
	static FieldCodec of(JsonMapper mapper, Type declared) {
		JavaType type = mapper.constructType(declared);
		Map<Integer, JsonType> codecs = new ConcurrentHashMap<>();
		IntFunction<JsonType> codecOf = (tag) -> codecs.computeIfAbsent(tag,
				(_) -> new JsonType(mapper, (tag < 0) ? type : mapper.constructType(SCALARS.get(tag))));
		return new FieldCodec((value) -> {
			int tag = type.isFinal() ? -1 : SCALARS.indexOf(value.getClass());
			JsonType json = codecOf.apply(tag);
			// Check the size first, as the field may refer to a huge object graph
			mapper.writerFor(json.type()).writeValue(new SizeLimit(), value);
			byte[] prefix = { (byte) tag };
			return (tag < 0 && isUntyped(type)) ? json.write(prefix, value)
					: json.writeLossless(prefix, value, RoundTripCheck.Purpose.READ);
		}, (bytes) -> codecOf.apply(bytes[0]).read(bytes, 1));
	}

	/**
	 * Extend this codec to the constants of enums in a field of a more general type, such
	 * as an interface for error codes. An allowed enum is sent by its name.
	 */
	FieldCodec withEnumsOf(Class<?> declared, AllowedExceptions allowed) {
		return declared.isEnum() ? this : new FieldCodec((value) -> {
			if (value instanceof Enum<?> constant && allowed.findEnum(constant.getDeclaringClass().getName()) != null) {
				return ((char) ENUM + constant.getDeclaringClass().getName() + " " + constant.name())
					.getBytes(StandardCharsets.UTF_8);
			}
			return this.writer.apply(value);
		}, (bytes) -> {
			if (bytes[0] != ENUM) {
				return this.reader.apply(bytes);
			}
			String[] names = new String(bytes, 1, bytes.length - 1, StandardCharsets.UTF_8).split(" ");
			Class<?> type = allowed.findEnum(names[0]);
			Assert.isTrue(type != null && declared.isAssignableFrom(type),
					() -> names[0] + " is no enum that is allowed here");
			return Stream.of(type.getEnumConstants())
				.filter((constant) -> ((Enum<?>) constant).name().equals(names[1]))
				.findFirst()
				.orElseThrow(() -> new IllegalArgumentException(names[0] + " has no constant " + names[1]));
		});
	}

	/**
	 * Return whether a type is {@code Object} or a container of it, which is read as
	 * maps, lists, strings, numbers and booleans.
	 */
	private static boolean isUntyped(JavaType type) {
		return type.isJavaLangObject() || (type.isContainerType() && isUntyped(type.getContentType()));
	}

	/**
	 * Create a codec that converts a field of one of Spring's types to a simpler class
	 * for sending. It uses Jackson's default mapper, because the field may hold arbitrary
	 * values that are meant for an HTTP response.
	 */
	static <T, F> FieldCodec via(Class<T> type, Class<F> form, Function<T, F> toForm, Function<F, T> fromForm) {
		return new FieldCodec((value) -> JsonMapper.shared().writeValueAsBytes(toForm.apply(type.cast(value))),
				(json) -> fromForm.apply(JsonMapper.shared()
					.readerFor(form)
					.with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
					.readValue(json)));
	}

	/**
	 * A stream that only counts bytes, and fails once they exceed the size limit.
	 */
	private static final class SizeLimit extends OutputStream {

		private int bytes;

		@Override
		public void write(int value) throws IOException {
			if (++this.bytes > ExceptionCodec.MAX_BYTES) {
				throw new IOException("It takes more than %s bytes".formatted(ExceptionCodec.MAX_BYTES));
			}
		}

	}

}
