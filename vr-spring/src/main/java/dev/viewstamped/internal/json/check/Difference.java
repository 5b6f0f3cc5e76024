package dev.viewstamped.internal.json.check;

import dev.viewstamped.internal.json.form.ValueClass;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * A mismatch that {@link RoundTripCheck} found between an object and the result of its
 * JSON round trip, with the path and a suggested fix.
 */
public record Difference(String path, String problem, String remedy) {

	private static final int MAX_VALUE_LENGTH = 50;

	static Difference ofClass(Class<?> written, Class<?> read) {
		String name = written.getSimpleName();
		return new Difference("",
				"is a %s but would be read back as a %s".formatted(written.getTypeName(), read.getTypeName()),
				read.isAssignableFrom(written)
						? "Declare it with its actual type, or add @JsonTypeInfo to the declared type"
						: "Declare it as a %s, for example in a record or in a Map<String, %s>".formatted(name, name));
	}

	static Difference ofBehaviour(String behaviour) {
		return new Difference("", behaviour + ", which would be lost", "Declare it with its actual type, create it "
				+ "in the field's initializer, or copy it into a plain list, set or map");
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
		return "%s %s. %s".formatted(subject, this.problem, this.remedy);
	}

}
