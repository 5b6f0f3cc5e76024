package dev.viewstamped.internal.service.json;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * A mismatch between an object and its copy after a JSON round trip, with its path and a
 * suggested fix. {@link RoundTripCheck} finds it.
 *
 * @param path the steps that lead there
 * @param problem what is different
 * @param cure what helps
 */
record Difference(String path, String problem, String cure) {

	private static final int MOST_CHARACTERS = 50;

	static Difference ofClass(Class<?> written, Class<?> read) {
		String name = written.getSimpleName();
		return new Difference("",
				"is a %s and would come back as a %s".formatted(written.getTypeName(), read.getTypeName()),
				read.isAssignableFrom(written) ? "Declare it as what it is, or give the declared type @JsonTypeInfo"
						: "Declare it as a %s, in a record for example or in a Map<String, %s>".formatted(name, name));
	}

	static Difference ofBehaviour(String behaviour) {
		return new Difference("", behaviour + ", which would be lost",
				"Declare it as what it is, create it in the initializer of its field, or copy it into a plain list, set or map");
	}

	static Difference ofKey(Object written, Object read) {
		return new Difference("",
				"has the key %s of %s, which would come back as one of %s".formatted(text(written),
						written.getClass().getTypeName(), read.getClass().getTypeName()),
				"Declare the type of the keys, as in Map<%s, ...>".formatted(written.getClass().getSimpleName()));
	}

	static Difference ofValue(@Nullable Object written, @Nullable Object read) {
		// What is hidden from Jackson is often a secret
		String problem = (read == null) ? "would come back as null"
				: "is %s and would come back as %s".formatted(text(written), text(read));
		return new Difference("", problem,
				"Let Jackson write the field and set it, by a parameter of the constructor, a setter, or the field if it is not final; or make it transient if it need not be kept");
	}

	private static String text(@Nullable Object value) {
		return (value != null) ? "'" + StringUtils.truncate(value.toString(), MOST_CHARACTERS) + "'" : "null";
	}

	Difference in(String step) {
		return new Difference(step + this.path, this.problem, this.cure);
	}

	@Override
	public String toString() {
		String place = this.path.isEmpty() ? "it" : this.path.startsWith(".") ? this.path.substring(1) : this.path;
		return "%s %s. %s".formatted(place, this.problem, this.cure);
	}

}
