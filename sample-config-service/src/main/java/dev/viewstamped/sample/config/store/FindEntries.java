package dev.viewstamped.sample.config.store;

import dev.viewstamped.Query;

/**
 * Query for all entries of one profile of an application.
 *
 * @param application the name of the application
 * @param profile the profile
 */
public record FindEntries(String application, String profile) implements Query<ConfigListing> {

}
