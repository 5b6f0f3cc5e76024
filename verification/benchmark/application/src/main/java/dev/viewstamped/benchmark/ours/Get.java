package dev.viewstamped.benchmark.ours;

import dev.viewstamped.Query;

/**
 * Query for the value of a key.
 *
 * @param key the key
 */
public record Get(String key) implements Query<StoredValue> {

}
