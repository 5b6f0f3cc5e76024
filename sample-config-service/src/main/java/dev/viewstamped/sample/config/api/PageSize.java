package dev.viewstamped.sample.config.api;

import dev.viewstamped.sample.config.web.ApiException;

/**
 * Validates the number of items that a request asks for.
 */
final class PageSize {

	static final String DEFAULT = "100";

	private static final int MAX = 1000;

	private PageSize() {
	}

	static int require(int size) {
		if (size < 1 || size > MAX) {
			throw ApiException.badRequest("The size must be from 1 to " + MAX + ", but is " + size);
		}
		return size;
	}

}
