package dev.viewstamped.internal.feature.session;

import java.util.List;

import dev.viewstamped.Query;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.internal.support.LocalQuery;

/**
 * Query for the IDs of a user's HTTP sessions.
 *
 * @param user the user name
 */
@UsesGlobalState
public record FindSessionsOfUser(String user) implements LocalQuery<List<String>> {

}
