package dev.viewstamped.benchmark.ours;

/**
 * A value and its version.
 *
 * @param version the number of puts of the key
 * @param value the value
 */
public record StoredValue(long version, String value) {

	static final StoredValue NONE = new StoredValue(0, "");

}
