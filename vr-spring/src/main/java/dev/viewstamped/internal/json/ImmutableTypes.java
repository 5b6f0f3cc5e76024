package dev.viewstamped.internal.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

import org.springframework.util.ClassUtils;

/**
 * Recognizes immutable classes: strings, numbers, times, enums, and records of these.
 * Deserialized instances of such classes can be shared.
 */
final class ImmutableTypes {

	private static final Set<Class<?>> SCALARS = Set.of(String.class, BigDecimal.class, BigInteger.class, UUID.class);

	private static final ClassValue<Boolean> CACHE = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return isImmutable(type, new HashSet<>());
		}

	};

	private ImmutableTypes() {
	}

	static boolean isImmutableType(Class<?> type) {
		return CACHE.get(type);
	}

	private static boolean isImmutable(Class<?> type, Set<Class<?>> seen) {
		if (SCALARS.contains(type) || ClassUtils.isPrimitiveOrWrapper(type) || Enum.class.isAssignableFrom(type)
				|| type.getPackageName().equals("java.time") || !seen.add(type)) {
			return true;
		}
		return type.isRecord()
				? Arrays.stream(type.getRecordComponents())
					.allMatch((component) -> isImmutable(component.getType(), seen))
				: type.isInterface() && type.isSealed() && Arrays.stream(type.getPermittedSubclasses())
					.allMatch((permitted) -> isImmutable(permitted, seen));
	}

}
