package dev.viewstamped.sample.config;

import org.jspecify.annotations.Nullable;

/**
 * Request body for writing an entry.
 *
 * @param value the value
 * @param comment the caller's comment, if any
 */
record EntryBody(String value, @Nullable String comment) {

}
