package dev.viewstamped.internal.spi.actuate;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.RawValue;
import tools.jackson.databind.util.TokenBuffer;

import org.springframework.boot.actuate.endpoint.SanitizableData;

/**
 * A request to read an {@link EndpointPart}.
 *
 * @param from the position at which to start, or {@code null} for the first page
 * @param size the maximum number of entries in a page of a map, or {@code null} for the
 * default
 * @param selection the parameters that select the entries of a map, by their names
 * @param showValues whether the caller may see the application's data
 */
public record ReadRequest(@Nullable String from, @Nullable Integer size, Map<String, String> selection,
		boolean showValues) {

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
		return (this.showValues && json != null) ? new StoredJson(json) : SanitizableData.SANITIZED_VALUE;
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

	/**
	 * JSON that is written as it is. The Actuator's mapper would drop its nulls, and
	 * change the form of its numbers.
	 */
	private static final class StoredJson extends RawValue {

		StoredJson(String json) {
			super(json);
		}

		@Override
		public void serialize(JsonGenerator generator, SerializationContext context) {
			if (generator instanceof TokenBuffer) {
				// JMX converts the response to maps, and cannot send raw text in them
				context.writeValue(generator, MAPPER.readValue(rawValue().toString(), Object.class));
			}
			else {
				super.serialize(generator, context);
			}
		}

		@Override
		public String toString() {
			return rawValue().toString();
		}

	}

}
