package dev.viewstamped.internal.feature.session;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.internal.spi.JavaSerialization;
import dev.viewstamped.internal.spi.JavaSerialization.Decoded;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.UserText;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;

/**
 * Serializes and deserializes session attributes, and reports those that fail.
 */
public final class AttributeSerializer {

	private static final Log logger = NonBlockingLog.of(AttributeSerializer.class);

	private static final TypeDescriptor OBJECT = TypeDescriptor.valueOf(Object.class);

	private static final TypeDescriptor BYTES = TypeDescriptor.valueOf(byte[].class);

	private static final int MAX_WARNINGS = 100;

	private final ConversionService conversionService;

	private final Set<String> reportedCauses = ConcurrentHashMap.newKeySet();

	/** Whether attributes were last found changed, by the hashes of their names. */
	private final boolean[] changed = new boolean[64];

	public AttributeSerializer(ConversionService conversionService) {
		this.conversionService = conversionService;
	}

	/** This is only a guess, so threads may race, and names may collide. */
	boolean tendsToChange(String name) {
		return this.changed[Math.floorMod(name.hashCode(), this.changed.length)];
	}

	void recordChange(String name, boolean hasChanged) {
		this.changed[Math.floorMod(name.hashCode(), this.changed.length)] = hasChanged;
	}

	byte[] write(String name, Object value) {
		try {
			return (byte[]) Objects.requireNonNull(this.conversionService.convert(value, OBJECT, BYTES));
		}
		catch (RuntimeException ex) {
			throw new IllegalArgumentException(("The session attribute '%s' of type %s cannot be serialized: %s. "
					+ "Make it and everything it references Serializable or, if you use a "
					+ "'springSessionConversionService' bean, make sure that the bean supports it")
				.formatted(UserText.of(name), value.getClass().getName(), causeOf(ex)), ex);
		}
	}

	/**
	 * Check that bytes that this instance has just serialized can be deserialized.
	 * @throws IllegalArgumentException if deserialization fails
	 */
	void checkReadable(String name, byte[] bytes) {
		try {
			this.conversionService.convert(bytes, BYTES, OBJECT);
		}
		catch (RuntimeException | LinkageError ex) {
			throw new IllegalArgumentException(("The session attribute '%s' cannot be stored because the serializer "
					+ "cannot read back its own output: %s. Change the attribute's type, or configure the "
					+ "serializer (the 'springSessionConversionService' bean, if there is one) to read it")
				.formatted(UserText.of(name), causeOf(ex)), ex);
		}
	}

	/**
	 * Decompress a stored attribute. A failure is logged once per cause.
	 * @return its serialized form, or {@code null} if it is unreadable
	 */
	byte @Nullable [] unpack(String name, byte[] packed) {
		try {
			return PackedAttribute.unpack(packed);
		}
		catch (IllegalArgumentException ex) {
			reportUnreadable(name, ex);
			return null;
		}
	}

	/**
	 * Deserialize an attribute. A failure is logged once per cause.
	 * @return the result, whose value is {@code null} if the attribute is unreadable
	 */
	Decoded read(String name, byte[] bytes) {
		try {
			return (this.conversionService instanceof JavaSerialization java) ? java.read(bytes)
					: new Decoded(this.conversionService.convert(bytes, BYTES, OBJECT), false);
		}
		catch (RuntimeException | LinkageError ex) {
			reportUnreadable(name, ex);
			return new Decoded(null, false);
		}
	}

	private void reportUnreadable(String name, Throwable failure) {
		String cause = causeOf(failure);
		String reason = cause.contains("$$SpringCGLIB$$")
				? "It holds a class-based proxy, such as that of another scoped bean, whose generated class differs between releases. Inject an ObjectProvider of that bean instead"
				: "Its class or the serializer has probably changed since it was stored";
		String message = ("The session attribute '%s' cannot be deserialized and is treated as absent; if it holds a "
				+ "login, the user has to log in again. %s: %s")
			.formatted(UserText.of(name), reason, cause);
		if (this.reportedCauses.size() < MAX_WARNINGS && this.reportedCauses.add(cause)) {
			logger.warn(message, failure);
		}
		else {
			logger.debug(message);
		}
	}

	private static String causeOf(Throwable failure) {
		Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
		if (cause instanceof OutOfMemoryError error) {
			// Spring's converters wrap this error, but it does not mean that the
			// attribute is invalid
			throw error;
		}
		return cause.toString().lines().findFirst().orElse("");
	}

}
