package dev.viewstamped.internal.feature.session;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.internal.thread.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.core.serializer.DefaultDeserializer;
import org.springframework.core.serializer.support.DeserializingConverter;
import org.springframework.core.serializer.support.SerializingConverter;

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

	public AttributeSerializer(ConversionService conversionService) {
		this.conversionService = conversionService;
	}

	/**
	 * Serialize a value.
	 * @throws IllegalArgumentException if the value cannot be serialized
	 */
	byte[] write(String name, Object value) {
		try {
			return (byte[]) Objects.requireNonNull(this.conversionService.convert(value, OBJECT, BYTES));
		}
		catch (RuntimeException ex) {
			throw new IllegalArgumentException(("The session attribute '%s' of type %s cannot be serialized: %s. "
					+ "Make it and everything it references Serializable or, if you use a "
					+ "'springSessionConversionService' bean, make sure that the bean supports it")
				.formatted(name, value.getClass().getName(), causeOf(ex)), ex);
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
				.formatted(name, causeOf(ex)), ex);
		}
	}

	/**
	 * Deserialize a stored attribute. A failure is logged once per cause.
	 * @return the value, or {@code null} if it is unreadable
	 */
	@Nullable Object read(String name, byte[] bytes) {
		try {
			return this.conversionService.convert(bytes, BYTES, OBJECT);
		}
		catch (RuntimeException | LinkageError ex) {
			String cause = causeOf(ex);
			String message = ("The session attribute '%s' cannot be deserialized and is treated as absent; if it holds a "
					+ "login, the user has to log in again. Its class or the serializer has probably changed since it "
					+ "was stored: %s")
				.formatted(name, cause);
			if (this.reportedCauses.size() < MAX_WARNINGS && this.reportedCauses.add(cause)) {
				logger.warn(message, ex);
			}
			else {
				logger.debug(message);
			}
			return null;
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

	/**
	 * Return the default conversion of attributes.
	 */
	public static ConversionService javaSerialization(@Nullable ClassLoader classLoader) {
		GenericConversionService serializer = new GenericConversionService();
		serializer.addConverter(Object.class, byte[].class, new SerializingConverter());
		serializer.addConverter(byte[].class, Object.class,
				new DeserializingConverter(new DefaultDeserializer(classLoader)));
		return serializer;
	}

}
