package dev.viewstamped.internal.feature.cache;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A 64-bit hash (FNV-1a) that is the same for equal keys in every process, which
 * {@link Object#hashCode()} is not. A collision costs only a cache miss.
 */
final class KeyHash {

	/** The types for which equal values have the same {@code toString()}. */
	private static final Set<Class<?>> SCALARS = Set.of(String.class, Boolean.class, Character.class, Byte.class,
			Short.class, Integer.class, Long.class, BigInteger.class, BigDecimal.class, UUID.class, Locale.class,
			Instant.class, LocalDate.class, LocalDateTime.class);

	private static final ClassValue<Optional<List<Field>>> COMPARED_FIELDS = new ClassValue<>() {

		@Override
		protected Optional<List<Field>> computeValue(Class<?> record) {
			List<Field> fields = Arrays.stream(record.getRecordComponents())
				.map((component) -> Objects.requireNonNull(ReflectionUtils.findField(record, component.getName())))
				.toList();
			// Unlike a handwritten equals method, the generated one is final
			boolean generated = Modifier.isFinal(ClassUtils.getMethod(record, "equals", Object.class).getModifiers());
			return (generated && fields.stream().allMatch(Field::trySetAccessible)) ? Optional.of(fields)
					: Optional.empty();
		}

	};

	private long hash = 0xcbf29ce484222325L;

	private KeyHash() {
	}

	/**
	 * Return the hash of a key, or {@code null} if the key has no stable encoding.
	 */
	static @Nullable Long of(Object key) {
		KeyHash result = new KeyHash();
		return result.add(key) ? result.hash : null;
	}

	private boolean add(@Nullable Object part) {
		if (part == null) {
			return addText(Void.class, "");
		}
		Class<?> type = part.getClass();
		if (SCALARS.contains(type)) {
			return addText(type, part.toString());
		}
		if (part instanceof Enum<?> constant) {
			return addText(constant.getDeclaringClass(), constant.name());
		}
		if (part instanceof List<?> list) {
			return addAll(List.class, list);
		}
		if (type == SimpleKey.class) {
			return addAll(type, Parameters.of((SimpleKey) part));
		}
		return type.isRecord() && addAll(type,
				COMPARED_FIELDS.get(type)
					.map((fields) -> fields.stream().map((field) -> ReflectionUtils.getField(field, part)).toList())
					.orElse(null));
	}

	private boolean addAll(Class<?> type, @Nullable List<?> parts) {
		return parts != null && addText(type, Integer.toString(parts.size())) && parts.stream().allMatch(this::add);
	}

	private boolean addText(Class<?> type, String text) {
		mix(type.getName().hashCode());
		for (int i = 0; i < text.length(); i++) {
			mix(text.charAt(i));
		}
		return true;
	}

	private void mix(int value) {
		this.hash = (this.hash ^ value) * 0x100000001b3L;
	}

	/**
	 * Takes the parameters of a {@link SimpleKey} from its serialized form, because it
	 * has no accessor. The parameters themselves are not serialized.
	 */
	private static final class Parameters extends ObjectOutputStream {

		private @Nullable List<?> found;

		private Parameters() throws IOException {
			super(OutputStream.nullOutputStream());
			enableReplaceObject(true);
		}

		static @Nullable List<?> of(SimpleKey key) {
			try (Parameters out = new Parameters()) {
				out.writeObject(key);
				return out.found;
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		@Override
		protected @Nullable Object replaceObject(Object written) {
			if (written instanceof Object[] parameters) {
				this.found = Arrays.asList(parameters);
			}
			return (written instanceof SimpleKey) ? written : null;
		}

	}

}
