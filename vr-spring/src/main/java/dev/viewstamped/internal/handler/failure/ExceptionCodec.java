package dev.viewstamped.internal.handler.failure;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.Assert;

/**
 * Serializes a handler's exception, and rebuilds it for the caller. The format consists
 * of the names of its class and its superclasses, its message, and its fields as JSON. A
 * value that cannot be sent is left out, so that it does not change the type. If a class
 * cannot be written or rebuilt, the nearest superclass that can takes its place.
 */
final class ExceptionCodec {

	static final int MAX_BYTES = 8 * 1024;

	/**
	 * The length to which an exception's message is truncated. Even at 3 bytes per
	 * character, this leaves space for the class names within {@link #MAX_BYTES}.
	 */
	private static final int MAX_MESSAGE_LENGTH = MAX_BYTES / 4;

	private static final Log logger = NonBlockingLog.of(ExceptionCodec.class);

	private final AllowedExceptions allowed;

	private final JsonMapper mapper;

	private final Map<Class<?>, ExceptionClass> classes = new ConcurrentHashMap<>();

	private final Set<Class<?>> reported = ConcurrentHashMap.newKeySet();

	ExceptionCodec(AllowedExceptions allowed, JsonMapper mapper) {
		this.allowed = allowed;
		this.mapper = mapper;
	}

	/**
	 * Serialize an exception.
	 * @param expected whether the exception is meant for the caller, so that a warning is
	 * logged if it cannot be sent completely
	 * @return the bytes, or {@code null} if none of its classes can be written
	 */
	byte @Nullable [] write(Throwable exception, boolean expected) {
		for (Class<?> type = exception.getClass(); AllowedExceptions.isSpecific(type); type = type.getSuperclass()) {
			try {
				return write(exception, type, expected);
			}
			catch (RuntimeException | LinkageError ex) {
				if (expected && this.reported.add(type)) {
					logger.warn("%s cannot reach the caller as itself: %s. This is logged once"
						.formatted(type.getName(), ex.getMessage()));
				}
			}
		}
		return null;
	}

	private byte[] write(Throwable exception, Class<?> type, boolean expected) {
		Consumer<String> omitted = (reason) -> {
			if (expected) {
				reportOmission(type, reason);
			}
		};
		String message = ExceptionClass.storedMessage(exception);
		Map<String, byte[]> fields = classOf(type).writeFields(exception, omitted);
		byte[] bytes = encode(exception, type, message, fields);
		if (bytes.length > MAX_BYTES && message != null && message.length() > MAX_MESSAGE_LENGTH) {
			omitted.accept("its message is too long");
			message = FailureCode.truncate(message, MAX_MESSAGE_LENGTH);
			bytes = encode(exception, type, message, fields);
		}
		while (bytes.length > MAX_BYTES) {
			Assert.isTrue(!fields.isEmpty(), "the names of its classes are too long");
			String largest = Collections
				.max(fields.entrySet(), Comparator.comparingInt((field) -> field.getValue().length))
				.getKey();
			omitted.accept("its field '%s' does not fit into %s bytes".formatted(largest, MAX_BYTES));
			fields.remove(largest);
			bytes = encode(exception, type, message, fields);
		}
		return bytes;
	}

	private void reportOmission(Class<?> type, String reason) {
		if (this.reported.add(type)) {
			logger.warn(("%s reaches the caller incomplete: %s. Keep exceptions small, and mark the fields "
					+ "that the caller does not need as transient. This is logged once")
				.formatted(type.getName(), reason));
		}
	}

	private static byte[] encode(Throwable exception, Class<?> type, @Nullable String message,
			Map<String, byte[]> fields) {
		List<String> names = new ArrayList<>();
		for (Class<?> each = type; AllowedExceptions.isSpecific(each); each = each.getSuperclass()) {
			names.add(each.getName());
		}
		ByteWriter out = new ByteWriter(256);
		out.writeList(names, ByteWriter::writeString);
		out.writeBoolean(type == exception.getClass());
		out.writeOptional(message, ByteWriter::writeString);
		out.writeList(List.copyOf(fields.entrySet()), (writer, field) -> {
			writer.writeString(field.getKey());
			writer.writeBytes(field.getValue());
		});
		return out.toByteArray();
	}

	/**
	 * Rebuild an exception.
	 * @param description the message to use if a superclass is built instead of the
	 * original class, and the original stored no message
	 * @return the exception, or {@code null} if none of its classes is allowed and can be
	 * built
	 */
	@Nullable Exception read(byte[] bytes, String description) throws MalformedDataException {
		ByteReader in = new ByteReader(bytes);
		List<String> names = in.readList(MAX_BYTES, ExceptionCodec::readString);
		boolean original = in.readBoolean();
		String message = in.readOptional(ExceptionCodec::readString);
		Map<String, byte[]> fields = new HashMap<>();
		in.readList(MAX_BYTES, (reader) -> Map.entry(readString(reader), reader.readBytes()))
			.forEach((field) -> fields.put(field.getKey(), field.getValue()));
		for (String name : names) {
			Class<?> type = this.allowed.find(name);
			Exception exception = (type != null && !Modifier.isAbstract(type.getModifiers()))
					? build(type, message, (original || description.isEmpty()) ? null : description, fields) : null;
			if (exception != null) {
				return exception;
			}
			original = false;
		}
		return null;
	}

	@SuppressWarnings("ReturnValueIgnored") // The call only has to succeed
	private @Nullable Exception build(Class<?> type, @Nullable String message, @Nullable String fallbackMessage,
			Map<String, byte[]> fields) {
		try {
			ExceptionClass exceptionClass = classOf(type);
			Exception exception = exceptionClass.build(
					(message != null || exceptionClass.computesMessage()) ? message : fallbackMessage, fields,
					(reason) -> reportOmission(type, reason));
			// Check that the rebuilt exception works without the fields that were not
			// sent
			exception.getMessage();
			if (HttpError.WEB_PRESENT) {
				WebErrors.checkComplete(exception);
			}
			return exception;
		}
		catch (ReflectiveOperationException | RuntimeException | LinkageError ex) {
			if (this.reported.add(type)) {
				logger.warn(("%s was thrown by a handler, but cannot be rebuilt here. It may depend on a field that is "
						+ "not sent, or that has another type in the handler's release. This is logged once")
					.formatted(type.getName()), ex);
			}
			return null;
		}
	}

	private ExceptionClass classOf(Class<?> type) {
		return this.classes.computeIfAbsent(type, (key) -> new ExceptionClass(key, this.mapper, this.allowed));
	}

	private static String readString(ByteReader in) throws MalformedDataException {
		return in.readString(MAX_BYTES);
	}

}
