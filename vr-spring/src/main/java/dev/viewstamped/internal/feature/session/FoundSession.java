package dev.viewstamped.internal.feature.session;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/**
 * Snapshot of an HTTP session with its serialized attributes, as returned by a query.
 *
 * @param session the session key, which stays the same when the ID changes
 * @param createdAt the creation time
 * @param usedAt the last access time that was reported to the group
 * @param timeoutMillis the maximum inactive interval, or a negative value if the session
 * never expires
 * @param attributes the serialized attributes
 * @param superseded whether another session of the same user may have been used more
 * recently, in which case the next access must be recorded
 */
public record FoundSession(UUID session, Instant createdAt, Instant usedAt, long timeoutMillis,
		Map<String, byte[]> attributes, boolean superseded) {

}
