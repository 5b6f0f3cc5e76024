package dev.viewstamped.internal.json.check;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

import dev.viewstamped.internal.json.form.ValueClass;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * A mismatch that {@link RoundTripCheck} found between an object and the result of its
 * JSON round trip, with the path and a suggested fix.
 */
public record Difference(String path, String problem, String remedy) {

	private static final int MAX_VALUE_LENGTH = 50;

	static Difference ofClass(Object written, Object read) {
		return new Difference("", "is a %s but would be read back as a %s".formatted(written.getClass().getTypeName(),
				read.getClass().getTypeName()), remedyOfClass(written, read));
	}

	private static String remedyOfClass(Object written, Object read) {
		Class<?> type = written.getClass();
		// The class of a view cannot be declared, and no class brings a comparator back
		if (isContainer(written) && isContainer(read) && RoundTripCheck.isJdkClass(type)
				&& (!Modifier.isPublic(type.getModifiers()) || CollectionTraits.of(written).comparator() != null)) {
			boolean plainSet = written instanceof Set && CollectionTraits.of(written).isPlain();
			return (plainSet ? "Declare it as a Set, or copy" : "Copy") + " it into a new "
					+ read.getClass().getSimpleName();
		}
		return read.getClass().isAssignableFrom(type)
				? "Declare it with its actual type, or add @JsonTypeInfo to the declared type"
				: "Declare it as a %s, for example in a record or in a Map<String, %1$s>"
					.formatted(type.getSimpleName());
	}

	private static boolean isContainer(Object object) {
		return object instanceof Collection || object instanceof Map;
	}

	static Difference ofBehaviour(String behaviour) {
		return new Difference("", behaviour + ", which would be lost",
				"Copy it into a plain list, set or map, and declare it as one. "
						+ "To keep that behaviour, declare its actual type, and create it in the field's initializer");
	}

	static Difference ofKey(Object written, Object read) {
		return new Difference("",
				"has the key %s of type %s, which would be read back as a %s".formatted(quote(written),
						written.getClass().getTypeName(), read.getClass().getTypeName()),
				"Declare the type of the keys, as in Map<%s, ...>".formatted(written.getClass().getSimpleName()));
	}

	static Difference ofTransientState(Class<?> type) {
		return new Difference("", "is a %s, whose transient fields would be lost".formatted(type.getTypeName()),
				JsonCheck.FOREIGN_REMEDY);
	}

	static Difference ofValue(@Nullable Object written, @Nullable Object read) {
		if (written != null && read == null && ValueClass.of(written.getClass()) != null) {
			return new Difference("", "is a value class around null, and would be read back as null",
					"Make its property non-null, and use a nullable %s instead"
						.formatted(written.getClass().getSimpleName()));
		}
		// Omit the value, because a field that is hidden from Jackson is often a secret
		String problem = (read == null) ? "would be read back as null"
				: "is %s but would be read back as %s".formatted(quote(written), quote(read));
		return new Difference("", problem, "Make sure that Jackson can write the field and can set it through a "
				+ "constructor parameter, a setter or a non-final field. If the field does not need to be stored, "
				+ "make it transient");
	}

	private static String quote(@Nullable Object value) {
		return (value != null) ? "'" + StringUtils.truncate(value.toString(), MAX_VALUE_LENGTH) + "'" : "null";
	}

	Difference in(String step) {
		return new Difference(step + this.path, this.problem, this.remedy);
	}

	@Override
	public String toString() {
		String subject = this.path.isEmpty() ? "it" : this.path.startsWith(".") ? this.path.substring(1) : this.path;
		return "%s %s. %s".formatted(UserText.of(subject), this.problem, this.remedy);
	}

}
