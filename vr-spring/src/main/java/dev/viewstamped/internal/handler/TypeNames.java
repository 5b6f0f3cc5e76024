package dev.viewstamped.internal.handler;

import dev.viewstamped.ReplicatedName;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The names under which the classes of commands, queries and events are transmitted.
 */
public final class TypeNames {

	static final int MAX_LENGTH = 200;

	private TypeNames() {
	}

	/**
	 * Return the {@link ReplicatedName} of a class, if it has one.
	 * @throws IllegalArgumentException if the name is blank or too long
	 */
	public static @Nullable String explicit(Class<?> type) {
		ReplicatedName name = type.getDeclaredAnnotation(ReplicatedName.class);
		if (name == null) {
			return null;
		}
		Assert.isTrue(!name.value().isBlank() && name.value().length() <= MAX_LENGTH,
				() -> "The @ReplicatedName of %s must not be blank or longer than %s characters"
					.formatted(type.getName(), MAX_LENGTH));
		return name.value();
	}

	/**
	 * Return the explicit name of a class, or else its simple name.
	 * @throws IllegalArgumentException if it has neither
	 */
	public static String of(Class<?> type) {
		String explicit = explicit(type);
		String name = (explicit != null) ? explicit : type.getSimpleName();
		Assert.isTrue(!name.isEmpty(), () -> "'" + type.getName()
				+ "' cannot be sent because an anonymous class has no name. Declare it as a record");
		return name;
	}

}
