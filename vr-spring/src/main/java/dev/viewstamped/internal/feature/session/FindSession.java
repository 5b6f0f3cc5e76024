package dev.viewstamped.internal.feature.session;

import dev.viewstamped.Query;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.internal.support.LocalQuery;
import org.jspecify.annotations.Nullable;

/**
 * Query for an HTTP session. The result is {@code null} if there is no such session.
 *
 * @param id the session ID
 */
@UsesGlobalState
public record FindSession(String id) implements LocalQuery<@Nullable FoundSession> {

}
