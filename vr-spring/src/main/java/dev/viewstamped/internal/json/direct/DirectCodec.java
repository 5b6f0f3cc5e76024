package dev.viewstamped.internal.json.direct;

import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the JSON of one type without Jackson's parser and generator, whose
 * setup alone costs more than a small value. {@link DirectCodecs} derives the codecs from
 * Jackson's own view of the type, and they produce the same bytes and objects as Jackson.
 * <p>
 * A codec reads only the exact form that it writes. A successful read therefore proves
 * that the JSON has no unknown, missing or renamed property. A codec reports no errors.
 * It throws any exception for what it does not handle, and Jackson then repeats the work.
 */
public interface DirectCodec {

	/**
	 * Write a value.
	 * @return what reading the JSON would return. It shares immutable parts with the
	 * value, so it costs much less than parsing
	 */
	Object write(Object value, JsonOutput out) throws Exception;

	Object read(JsonInput in) throws Exception;

	/**
	 * Return the value that a JSON {@code null} is read as.
	 */
	default @Nullable Object nullValue() throws Exception {
		return null;
	}

	default @Nullable Object writeNullable(@Nullable Object value, JsonOutput out) throws Exception {
		if (value != null) {
			return write(value, out);
		}
		out.writeNull();
		return nullValue();
	}

	default @Nullable Object readNullable(JsonInput in) throws Exception {
		return in.takeNull() ? nullValue() : read(in);
	}

}
