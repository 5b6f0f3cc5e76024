package dev.viewstamped.internal.feature.session;

import dev.viewstamped.Query;
import org.jspecify.annotations.Nullable;

/**
 * Query for an HTTP session; the answer is {@code null} if there is none.
 *
 * @param id the session's id
 */
public record FindSession(String id) implements Query<@Nullable FoundSession> {

}
