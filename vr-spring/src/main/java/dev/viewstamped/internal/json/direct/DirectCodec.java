package dev.viewstamped.internal.json.direct;

import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the JSON of one type without Jackson's parser and generator, whose
 * setup alone costs more than a small value. {@link DirectCodecs} derives the codecs from
 * Jackson's own view of the type, and they produce the same bytes and objects as Jackson.
 * <p>
 * A codec reads only the exact form that it writes. A successful read therefore proves
 * that the JSON has no unknown, missing or renamed property. A codec does not report
 * errors. If it throws any exception, the caller repeats the work with Jackson.
 */
public interface DirectCodec {

	/**
	 * Write a value.
	 * @return a copy equal to what reading the JSON would return, for the round-trip
	 * check. Building it while writing is cheaper than parsing the JSON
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
