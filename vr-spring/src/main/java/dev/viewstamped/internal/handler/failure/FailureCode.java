package dev.viewstamped.internal.handler.failure;

import java.io.ObjectStreamException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The error code and sanitized message that a client receives for a handler's exception.
 * Class names that the JVM adds to messages are removed.
 *
 * @param code the exception type in kebab case
 * @param message the truncated message, or an empty string if there is none
 */
public record FailureCode(String code, String message) {

	private static final int MAX_CODE_LENGTH = 100;

	private static final int MAX_MESSAGE_LENGTH = 1000;

	/**
	 * Matches the JVM's generated messages for a {@link NullPointerException} or
	 * {@link ClassCastException}.
	 */
	private static final Pattern JVM_MESSAGE = Pattern.compile("Cannot invoke \"|"
			+ "Cannot (?:read|load|store|assign|throw|enter|exit) .*? because (?:the return value of )?\"|"
			+ "class \\S+ cannot be cast to class |Cannot cast \\S+ to ");

	/**
	 * JDK exceptions whose messages name classes.
	 */
	private static final List<Class<?>> CLASS_NAMING_EXCEPTIONS = List.of(ReflectiveOperationException.class,
			ObjectStreamException.class, TypeNotPresentException.class, ArrayStoreException.class, LinkageError.class);

	/**
	 * Matches the class name prefix that {@link Throwable#toString()} adds to a message.
	 */
	private static final Pattern EXCEPTION_NAMES = Pattern
		.compile("^(?:(?:[\\w$]+\\.)+[\\w$]*(?:Exception|Error|Throwable)(?::\\s*|$))+");

	/**
	 * Matches the class name that {@link Enum#valueOf} puts before the constant's name.
	 */
	private static final Pattern ENUM_NAME = Pattern.compile("^(No enum constant )[\\w$.]+\\.");

	/**
	 * Matches the position before an upper-case letter that follows or precedes a
	 * lower-case one.
	 */
	private static final Pattern WORD_BOUNDARY = Pattern.compile("(?<=\\P{Lu})(?=[A-Z])|(?<=.)(?=[A-Z]\\p{Ll})");

	public static FailureCode of(Throwable failure) {
		return new FailureCode(codeOf(failure.getClass()), messageOf(failure));
	}

	/**
	 * Return the message without any generated class names. An exception that was created
	 * with only a cause uses the cause's string form as its message, which starts with a
	 * class name.
	 */
	private static String messageOf(Throwable failure) {
		Throwable source = failure;
		Throwable cause = source.getCause();
		while (cause != null && String.valueOf(cause).equals(source.getMessage())) {
			source = cause;
			cause = source.getCause();
		}
		String message = source.getMessage();
		if (message == null || namesClasses(source, message)) {
			return "";
		}
		String named = EXCEPTION_NAMES.matcher(truncate(message)).replaceFirst("");
		return ENUM_NAME.matcher(named).replaceFirst("$1");
	}

	private static boolean namesClasses(Throwable failure, String message) {
		if (failure instanceof NullPointerException || failure instanceof ClassCastException) {
			return JVM_MESSAGE.matcher(truncate(message)).lookingAt();
		}
		return failure.getClass().getName().startsWith("java.")
				&& CLASS_NAMING_EXCEPTIONS.stream().anyMatch((type) -> type.isInstance(failure));
	}

	private static String codeOf(Class<?> type) {
		Class<?> named = type;
		while (named.isAnonymousClass() && named.getSuperclass() != null) {
			named = named.getSuperclass();
		}
		String name = kebab(withoutSuffix(named.getSimpleName()));
		return (name.length() <= MAX_CODE_LENGTH) ? name : name.substring(0, MAX_CODE_LENGTH);
	}

	private static String withoutSuffix(String name) {
		for (String suffix : new String[] { "Exception", "Error" }) {
			if (name.endsWith(suffix) && name.length() > suffix.length()) {
				return name.substring(0, name.length() - suffix.length());
			}
		}
		return name;
	}

	private static String kebab(String name) {
		String result = WORD_BOUNDARY.matcher(name)
			.replaceAll("-")
			.replaceAll("[^A-Za-z0-9-]", "")
			.replaceFirst("^-", "")
			.toLowerCase(Locale.ROOT);
		return result.isEmpty() ? "failure" : result;
	}

	private static String truncate(String message) {
		return truncate(message, MAX_MESSAGE_LENGTH);
	}

	static String truncate(String message, int maxLength) {
		if (message.length() <= maxLength) {
			return message;
		}
		int end = maxLength - 1;
		return message.substring(0, Character.isHighSurrogate(message.charAt(end - 1)) ? end - 1 : end) + "…";
	}

}
