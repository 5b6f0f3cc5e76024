package dev.viewstamped.internal.feature.cache;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.viewstamped.internal.spi.codec.Sha256;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * Identifies a key of a shared cache by half of the SHA-256 hash of its text, because a
 * key can be long or secret. The text is that of Spring's {@code RedisCache}, except that
 * dates and times are not formatted for the caller's locale, which drops their seconds.
 */
final class KeyDigest {

	private static final DefaultConversionService CONVERSION = new DefaultConversionService();

	static {
		CONVERSION.addConverter(SimpleKey.class, String.class, SimpleKey::toString);
	}

	private KeyDigest() {
	}

	static UUID of(Object key) {
		return Sha256.keyOf(textOf(key).getBytes(StandardCharsets.UTF_8));
	}

	/** Return {@code null} for a key without a text, which no shared cache can hold. */
	static @Nullable UUID ofLocal(Object key) {
		try {
			return of(key);
		}
		catch (RuntimeException | StackOverflowError _) {
			return null;
		}
	}

	private static String textOf(@Nullable Object key) {
		if (key == null || key instanceof String || key instanceof Long || key instanceof Integer) {
			return String.valueOf(key);
		}
		Class<?> type = key.getClass();
		if (!CONVERSION.canConvert(type, String.class)) {
			Assert.state(ClassUtils.getMethod(type, "toString").getDeclaringClass() != Object.class,
					() -> "A key of a shared cache becomes text, so %s needs a toString() method. Add one, or select another key"
						.formatted(type.getName()));
			return key.toString();
		}
		try {
			return Objects.requireNonNull(CONVERSION.convert(key, String.class));
		}
		catch (ConversionFailedException ex) {
			if (!type.isArray() && !(key instanceof Collection)) {
				throw ex;
			}
			Object[] parts = (key instanceof Collection<?> all) ? all.toArray() : ObjectUtils.toObjectArray(key);
			return Arrays.stream(parts).map(KeyDigest::textOf).collect(Collectors.joining(",", "[", "]"));
		}
	}

}
