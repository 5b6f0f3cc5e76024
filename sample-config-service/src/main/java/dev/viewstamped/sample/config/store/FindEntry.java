package dev.viewstamped.sample.config.store;

import java.util.Optional;

import dev.viewstamped.Query;

/**
 * Query for a single entry.
 *
 * @param application the name of the application
 * @param profile the profile
 * @param key the key
 */
public record FindEntry(String application, String profile, String key) implements Query<Optional<ConfigEntry>> {

}
