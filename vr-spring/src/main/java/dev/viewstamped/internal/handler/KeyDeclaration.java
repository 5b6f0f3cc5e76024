package dev.viewstamped.internal.handler;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.InvalidIdempotencyKeyException;
import dev.viewstamped.internal.json.JsonArguments;
import org.jspecify.annotations.Nullable;

import org.springframework.core.Nullness;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * The parameter or component that holds the {@link IdempotencyKey} of a command.
 *
 * @param name the name of the parameter or component
 * @param type its declared type
 * @param nullable whether a call may come without a key
 * @param scopeHeaders the names of the call headers whose values scope the key
 * @param retention how long a call is remembered, or {@code null} for the default
 * @param accessor extracts the key from a command object, or from a method's arguments
 */
public record KeyDeclaration(String name, Class<?> type, boolean nullable, List<String> scopeHeaders,
		@Nullable Duration retention, Function<Object, @Nullable Object> accessor) {

	/**
	 * Return the key of a call.
	 * @param command the name of the command
	 * @param message the command object, or the arguments as an {@code Object[]}
	 * @return the key, or {@code null} if the call has none
	 * @throws InvalidIdempotencyKeyException if the key is not acceptable
	 */
	public @Nullable String keyIn(String command, Object message) {
		Object value = this.accessor.apply(message);
		if (value == null && this.nullable) {
			return null;
		}
		if (value == null) {
			throw invalid(command, "is null. Pass a key, or declare it as @Nullable");
		}
		String key = value.toString();
		if (key.isBlank()) {
			throw invalid(command, "is blank. Pass a unique value, such as a random UUID");
		}
		if (key.length() > IdempotencyKey.MAX_LENGTH) {
			throw invalid(command,
					"has %s characters, but at most %s are allowed".formatted(key.length(), IdempotencyKey.MAX_LENGTH));
		}
		return key;
	}

	private InvalidIdempotencyKeyException invalid(String command, String problem) {
		return new InvalidIdempotencyKeyException(
				"The idempotency key '%s' of the command '%s' %s".formatted(this.name, command, problem));
	}

	/**
	 * Find the key among the fields of a command or query class.
	 * @throws MisplacedKeyException if the annotation cannot work where it is
	 */
	static @Nullable KeyDeclaration in(HandlerKind kind, Class<?> messageClass) {
		ReflectionUtils.doWithFields(messageClass, (field) -> checkNoneIn(field.getType()), KeyAnnotations::isSent);
		List<KeyDeclaration> keys = new ArrayList<>();
		KeyAnnotations.onFields(messageClass, IdempotencyKey.class).forEach((field, annotation) -> {
			KeyAnnotations.prepare(field, annotation);
			keys.add(new KeyDeclaration(field.getName(), field.getType(), Nullness.forField(field) == Nullness.NULLABLE,
					List.of(annotation.scopeHeaders()), retentionOf(List.of(annotation)),
					(message) -> ReflectionUtils.getField(field, message)));
		});
		return single(kind, keys);
	}

	/**
	 * Find the key among the parameters of a handler method.
	 * @param declarations the declarations of the method whose annotations count
	 * @throws MisplacedKeyException if the annotation cannot work where it is
	 */
	static @Nullable KeyDeclaration in(HandlerKind kind, List<Method> declarations,
			List<JsonArguments.Parameter> parameters) {
		List<KeyDeclaration> keys = new ArrayList<>();
		for (int i = 0; i < parameters.size(); i++) {
			int index = i;
			JsonArguments.Parameter parameter = parameters.get(index);
			checkNoneIn(parameter.type().getRawClass());
			List<IdempotencyKey> annotations = KeyAnnotations.onParameter(declarations, index, IdempotencyKey.class);
			if (!annotations.isEmpty()) {
				keys.add(new KeyDeclaration(parameter.name(), parameter.type().getRawClass(), parameter.nullable(),
						annotations.stream().flatMap((annotation) -> Stream.of(annotation.scopeHeaders())).toList(),
						retentionOf(annotations), (arguments) -> ((@Nullable Object[]) arguments)[index]));
			}
		}
		return single(kind, keys);
	}

	/**
	 * Check a handler method that takes a command or query object.
	 * @throws MisplacedKeyException if one of its parameters is annotated
	 */
	static void checkNoneOn(List<Method> declarations) {
		for (int i = 0; i < declarations.getFirst().getParameterCount(); i++) {
			if (!KeyAnnotations.onParameter(declarations, i, IdempotencyKey.class).isEmpty()) {
				throw new MisplacedKeyException("@IdempotencyKey is on a parameter that is not a String or a UUID",
						"Move the annotation to a component of the command");
			}
		}
	}

	private static @Nullable Duration retentionOf(List<IdempotencyKey> annotations) {
		return annotations.stream()
			.map(IdempotencyKey::retention)
			.filter(StringUtils::hasLength)
			.map(KeyDeclaration::parseRetention)
			.max(Comparator.naturalOrder())
			.orElse(null);
	}

	private static Duration parseRetention(String text) {
		try {
			Duration retention = DurationFormatterUtils.detectAndParse(text);
			Assert.isTrue(!text.matches("\\d+") && retention.toSeconds() >= 1
					&& retention.compareTo(CallEnvelope.MAX_RETENTION) <= 0, "out of range");
			return retention;
		}
		catch (IllegalArgumentException | ArithmeticException _) {
			throw new MisplacedKeyException("the retention of its @IdempotencyKey is '%s'".formatted(text),
					"Use a duration with a unit, from '1s' to '3650d'");
		}
	}

	private static @Nullable KeyDeclaration single(HandlerKind kind, List<KeyDeclaration> keys) {
		if (keys.isEmpty()) {
			return null;
		}
		KeyDeclaration key = keys.getFirst();
		if (kind == HandlerKind.QUERY) {
			throw new MisplacedKeyException(
					"'%s' is an @IdempotencyKey, but a query changes nothing".formatted(key.name()),
					"Remove the annotation, because a query is always safe to repeat");
		}
		if (keys.size() > 1) {
			throw new MisplacedKeyException(
					"both '%s' and '%s' are an @IdempotencyKey".formatted(key.name(), keys.get(1).name()),
					"Keep one of the annotations, and combine the values in that key");
		}
		if (key.type() != String.class && key.type() != UUID.class) {
			throw new MisplacedKeyException(
					"the @IdempotencyKey '%s' has the type %s".formatted(key.name(), key.type().getTypeName()),
					"Declare it as a String or a UUID, with @Nullable if it is optional");
		}
		return key;
	}

	/**
	 * Reject an idempotency key nested in an argument, unless the argument is a command.
	 */
	private static void checkNoneIn(Class<?> argument) {
		if (!Command.class.isAssignableFrom(argument)
				&& !KeyAnnotations.onFields(argument, IdempotencyKey.class).isEmpty()) {
			throw new MisplacedKeyException("@IdempotencyKey has no effect inside " + argument.getName(),
					"Move the key to a parameter of the method, or to a component of the command itself");
		}
	}

}
