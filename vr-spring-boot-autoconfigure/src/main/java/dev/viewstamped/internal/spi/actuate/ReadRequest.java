package dev.viewstamped.internal.spi.actuate;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.endpoint.SanitizableData;

/**
 * A request to read an {@link EndpointPart}.
 *
 * @param from the position at which to start, or {@code null} for the first page
 * @param size the maximum number of entries in a page of a map, or {@code null} for the
 * default
 * @param key the key of the only map entry to return, if any
 * @param showValues whether the caller may see the application's data
 */
public record ReadRequest(@Nullable String from, @Nullable Integer size, @Nullable String key, boolean showValues) {

	private static final JsonMapper MAPPER = JsonMapper
		.builder(JsonFactory.builder()
			.streamReadConstraints(StreamReadConstraints.builder().maxNumberLength(Integer.MAX_VALUE).build())
			.build())
		.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.build();

	/**
	 * Return a string of application data, or a mask if the caller may not see it.
	 * @param text the text, or {@code null} if it was withheld
	 */
	public String text(@Nullable String text) {
		return (this.showValues && text != null) ? text : SanitizableData.SANITIZED_VALUE;
	}

	/**
	 * Return a JSON value of the application for embedding in the response, or a mask if
	 * the caller may not see it.
	 * @param json the value, or {@code null} if it was withheld
	 */
	public @Nullable Object json(@Nullable String json) {
		return (this.showValues && json != null) ? MAPPER.readValue(json, Object.class)
				: SanitizableData.SANITIZED_VALUE;
	}

	/**
	 * Return a failure message, which may contain map keys. If the caller may not see
	 * application data, return a mask and a reference to the primary's log.
	 */
	public String loggedFailure(String failure) {
		return this.showValues ? failure : SanitizableData.SANITIZED_VALUE + " (see the log of the primary)";
	}

	/**
	 * Return how to unmask the application's data, or {@code null} if it is shown.
	 */
	public @Nullable String hint() {
		return this.showValues ? null
				: "To see the masked data, set management.endpoint.vr.show-values to 'always', or to 'when-authorized' and log in";
	}

}
