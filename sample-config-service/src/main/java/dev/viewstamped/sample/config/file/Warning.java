package dev.viewstamped.sample.config.file;

import org.jspecify.annotations.Nullable;
import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * Something that an import does differently from what its user may expect.
 *
 * @param file the path in the archive, if the warning concerns one of its files
 * @param key the key, if the warning concerns one
 * @param message what happens, and how to change it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Warning(@Nullable String file, @Nullable String key, String message) {
}
