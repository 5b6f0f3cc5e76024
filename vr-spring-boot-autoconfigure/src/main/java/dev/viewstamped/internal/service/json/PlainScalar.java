package dev.viewstamped.internal.service.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import dev.viewstamped.internal.protocol.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Fast JSON codec for scalars: strings, numbers, booleans, UUIDs, dates and enums. Enum
 * constants are written by name.
 *
 * @param quoted whether the value is written as a JSON string
 * @param parser parses a value from its string form, or throws an exception
 */
record PlainScalar(boolean quoted, Function<String, Object> parser) implements PlainType {

	private static final Map<Class<?>, PlainType> KNOWN = Map.of(String.class,
			new PlainScalar(true, (string) -> string), //
			Long.class, PlainInteger.LONG, //
			Integer.class, PlainInteger.INT, //
			Boolean.class, new PlainScalar(false, Boolean::valueOf), //
			Double.class, new PlainScalar(false, Double::valueOf), //
			BigDecimal.class, new PlainScalar(false, BigDecimal::new), //
			UUID.class, new PlainScalar(true, UUID::fromString), //
			Instant.class, new PlainScalar(true, Instant::parse), //
			LocalDate.class, new PlainScalar(true, LocalDate::parse));

	/**
	 * Return the codec for a class, or {@code null} if there is none.
	 */
	static @Nullable PlainType of(Class<?> type) {
		return KNOWN.get(ClassUtils.resolvePrimitiveIfNecessary(type));
	}

	/**
	 * Return the codec for an enum without Jackson annotations.
	 */
	@SuppressWarnings({ "rawtypes", "unchecked" })
	static PlainScalar ofEnum(Class<?> type) {
		return new PlainScalar(true, (name) -> Enum.valueOf((Class) type, name));
	}

	@Override
	public boolean write(Object value, ByteWriter out) {
		String string = (value instanceof Enum<?> constant) ? constant.name() : value.toString();
		byte[] bytes = this.quoted ? PlainString.bytesOf(string) : string.getBytes(StandardCharsets.US_ASCII);
		if (bytes == null || (value instanceof Double number && !Double.isFinite(number))) {
			return false;
		}
		if (this.quoted) {
			out.writeByte('"');
		}
		out.writeRaw(bytes);
		if (this.quoted) {
			out.writeByte('"');
		}
		return true;
	}

	@Override
	public Object read(PlainInput in) {
		String string = this.quoted ? in.takeString() : in.takeLiteral();
		try {
			Object value = (string != null) ? this.parser.apply(string) : UNSUPPORTED;
			// Java's parsers accept number formats that JSON does not
			return (this.quoted || value.toString().equals(string)) ? value : UNSUPPORTED;
		}
		catch (RuntimeException ex) {
			// Fall back to Jackson, which reports the error
			return UNSUPPORTED;
		}
	}

}
