package dev.viewstamped.internal.json.form;

import java.lang.reflect.Method;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;

import kotlin.Pair;
import kotlin.Triple;
import kotlin.uuid.Uuid;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * The conversions for Kotlin's standard library. A class that has a counterpart in the
 * JDK is stored as that counterpart. This class is loaded only if a value uses Kotlin.
 */
final class KotlinConversions {

	private KotlinConversions() {
	}

	static @Nullable Conversion find(Class<?> type) {
		return switch (type.getName()) {
			case "kotlin.Pair" -> Conversion.of(Pair.class, StoredPair.class,
					(pair) -> new StoredPair<>(pair.getFirst(), pair.getSecond()),
					(pair) -> new Pair<>(pair.first(), pair.second()));
			case "kotlin.Triple" -> Conversion.of(Triple.class, StoredTriple.class,
					(triple) -> new StoredTriple<>(triple.getFirst(), triple.getSecond(), triple.getThird()),
					(triple) -> new Triple<>(triple.first(), triple.second(), triple.third()));
			case "kotlin.uuid.Uuid" -> Conversion.of(Uuid.class, UUID.class, (id) -> UUID.fromString(id.toString()),
					(id) -> Uuid.Companion.parse(id.toString()));
			case "kotlin.time.Instant" -> Conversion.of(kotlin.time.Instant.class, Instant.class,
					(time) -> Instant.ofEpochSecond(time.getEpochSeconds(), time.getNanosecondsOfSecond()),
					(time) -> kotlin.time.Instant.Companion.fromEpochSeconds(time.getEpochSecond(), time.getNano()));
			case "kotlin.time.Duration" -> duration(type);
			case "kotlin.UByte" -> unsigned(type, BigInteger::byteValue);
			case "kotlin.UShort" -> unsigned(type, BigInteger::shortValue);
			case "kotlin.UInt" -> unsigned(type, BigInteger::intValue);
			case "kotlin.ULong" -> unsigned(type, BigInteger::longValue);
			default -> null;
		};
	}

	/** Java cannot name the public functions of a value class, so they are looked up. */
	private static Conversion duration(Class<?> type) {
		ValueClass duration = Objects.requireNonNull(ValueClass.of(type));
		Object companion = kotlin.time.Duration.Companion;
		Method print = ValueClass.function(type, "toIsoString");
		Method parse = ValueClass.function(companion.getClass(), "parseIsoString");
		return Conversion
			.of(Object.class, Duration.class,
					(value) -> Duration
						.parse((String) ReflectionUtils.invokeMethod(print, null, duration.unbox(value))),
					(stored) -> duration.box(ReflectionUtils.invokeMethod(parse, companion, stored.toString())))
			.exact();
	}

	private static Conversion unsigned(Class<?> type, Function<BigInteger, Number> lowestBits) {
		ValueClass unsigned = Objects.requireNonNull(ValueClass.of(type));
		return Conversion
			.of(Object.class, BigInteger.class, (value) -> new BigInteger(value.toString()),
					(stored) -> unsigned.box(lowestBits.apply(stored)))
			.exact();
	}

	record StoredPair<A, B>(A first, B second) {
	}

	record StoredTriple<A, B, C>(A first, B second, C third) {
	}

}
