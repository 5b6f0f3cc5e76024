package dev.viewstamped.internal.feature.maintenance;

import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.viewstamped.internal.feature.maintenance.EntryRefusal.Kind;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.mapper.ExactJson;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

import org.springframework.core.NestedExceptionUtils;

/**
 * A value that an operator has sent. Reading JSON as a class drops the properties that it
 * does not know, and fills in missing ones. So the value is accepted only if it would be
 * stored as it was sent.
 *
 * @param json the value as it was sent
 * @param value the value as the map's type
 * @param <V> the value type
 */
record SubmittedValue<V>(JsonNode json, V value) {

	private static final ObjectReader READER = ExactJson.mapper()
		.reader()
		.with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

	static <V> SubmittedValue<V> read(byte[] json, ValueCodec<V> codec) {
		try {
			return new SubmittedValue<>(READER.readTree(json), codec.decode(json));
		}
		catch (JacksonException ex) {
			throw Kind.INVALID.because("The value is not valid JSON: " + UserText.of(ex.getOriginalMessage()));
		}
		catch (IllegalArgumentException ex) {
			String reason = (ex.getCause() instanceof JacksonException cause) ? ExactJson.describe(cause)
					: NestedExceptionUtils.getMostSpecificCause(ex).getMessage();
			throw Kind.UNSTORABLE.because("The value cannot be read as the map's type: " + UserText.of(reason));
		}
	}

	void checkStoredAs(Supplier<byte[]> encoding) {
		String difference = differenceFrom(encoding);
		if (difference != null) {
			throw Kind.UNSTORABLE.because("The value would not be stored as it was sent: " + difference);
		}
	}

	/**
	 * Describe the first difference from an encoding of the value, if there is one.
	 */
	@Nullable String differenceFrom(Supplier<byte[]> encoding) {
		try {
			return difference("$", this.json, READER.readTree(encoding.get()), READER.readTree(encoding.get()));
		}
		catch (IllegalArgumentException ex) {
			throw Kind.UNSTORABLE.because("The value cannot be stored: " + UserText.of(ex.getMessage()));
		}
	}

	/**
	 * Compare a part of the value with that part of an encoding.
	 * @param again a second encoding, which differs where a serializer encrypts
	 */
	private static @Nullable String difference(String path, JsonNode sent, JsonNode stored, JsonNode again) {
		if (sent.isObject() && stored.isObject()) {
			Set<String> names = new LinkedHashSet<>(sent.propertyNames());
			names.addAll(stored.propertyNames());
			return names.stream()
				.map((name) -> difference(path + "." + name, sent.path(name), stored.path(name), again.path(name)))
				.filter(Objects::nonNull)
				.findFirst()
				.orElse(null);
		}
		if (sent.isArray() && stored.isArray()) {
			return IntStream.range(0, Math.max(sent.size(), stored.size()))
				.mapToObj((i) -> difference(path + "[" + i + "]", sent.path(i), stored.path(i), again.path(i)))
				.filter(Objects::nonNull)
				.findFirst()
				.orElse(null);
		}
		if (stored.isMissingNode()) {
			return sent.isNull() ? null
					: "%s would be lost. Check its spelling, or remove it".formatted(UserText.of(path));
		}
		if (sent.isMissingNode()) {
			return "%s is missing. Add it, for example as %s".formatted(UserText.of(path), UserText.of(stored));
		}
		boolean same = (sent.isNumber() && stored.isNumber())
				? sent.decimalValue().compareTo(stored.decimalValue()) == 0 : sent.equals(stored);
		return (same || !stored.equals(again)) ? null
				: "%s would be %s instead of %s".formatted(UserText.of(path), UserText.of(stored), UserText.of(sent));
	}

}
