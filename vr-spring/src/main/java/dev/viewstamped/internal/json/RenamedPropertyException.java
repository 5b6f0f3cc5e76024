package dev.viewstamped.internal.json;

import tools.jackson.databind.DatabindException;

/**
 * Thrown when JSON seems to have a property under another name than its class. The
 * message contains no data, so it may be sent to callers.
 */
@SuppressWarnings("serial")
public final class RenamedPropertyException extends DatabindException {

	RenamedPropertyException(Class<?> type, String stored, String declared) {
		super(("%s does not read the property '%s', and the JSON lacks its '%s', so that seems to be a rename. "
				+ "If it is, annotate '%3$s' with @JsonAlias(\"%2$s\"). If not, declare '%3$s' as @Nullable, with a "
				+ "wrapper for a primitive type, or discard the old data with @JsonIgnoreProperties(\"%2$s\") on the class")
			.formatted(type.getSimpleName(), stored, declared));
	}

}
