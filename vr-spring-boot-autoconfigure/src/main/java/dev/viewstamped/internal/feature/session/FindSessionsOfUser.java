package dev.viewstamped.internal.feature.session;

import java.util.List;

import dev.viewstamped.Query;

/**
 * Query for the ids of a user's HTTP sessions.
 *
 * @param user the user's name
 */
public record FindSessionsOfUser(String user) implements Query<List<String>> {

}
