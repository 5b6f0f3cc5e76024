package dev.viewstamped.sample.config.web;

import org.jspecify.annotations.Nullable;

/**
 * Marks a request body that the {@link JsonBodyConverter} reads.
 */
public interface JsonBody {

	/**
	 * Return a property of a body.
	 * @throws ApiException if it is missing
	 */
	static <T> T required(@Nullable T value, String property) {
		if (value == null) {
			throw ApiException.badRequest("The body must contain the property '" + property + "'");
		}
		return value;
	}

}
