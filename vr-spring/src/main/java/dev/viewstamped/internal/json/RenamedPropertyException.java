package dev.viewstamped.internal.json;

import java.util.Collection;
import java.util.stream.Collectors;

import dev.viewstamped.internal.spi.log.UserText;
import tools.jackson.databind.DatabindException;

/**
 * Thrown when an object in JSON has a property that its class does not know, and lacks
 * one that its class declares. The message contains no data, so it may be sent to
 * callers.
 */
@SuppressWarnings("serial")
public final class RenamedPropertyException extends DatabindException {

	RenamedPropertyException(Class<?> type, Collection<String> unknown, Collection<String> absent) {
		super(("%s cannot be read from JSON that has the unknown %s, and lacks the declared %s. "
				+ "After a rename, annotate the new property with %s, or keep its stored name with %s if an "
				+ "earlier release still runs or may return. After a change of type or unit, keep the old property "
				+ "beside the new one, fill the new one with migrate(), and remove the old one in a later release. "
				+ "To discard the old data, annotate the class with @JsonIgnoreProperties(%s)")
			.formatted(type.getSimpleName(), join(unknown, "'%s'", ", "), join(absent, "'%s'", ", "),
					join(unknown, "@JsonAlias(\"%s\")", " or "), join(unknown, "@JsonProperty(\"%s\")", " or "),
					((unknown.size() == 1) ? "%s" : "{ %s }").formatted(join(unknown, "\"%s\"", ", "))));
	}

	private static String join(Collection<String> names, String format, String separator) {
		return names.stream().map(UserText::of).map(format::formatted).collect(Collectors.joining(separator));
	}

}
