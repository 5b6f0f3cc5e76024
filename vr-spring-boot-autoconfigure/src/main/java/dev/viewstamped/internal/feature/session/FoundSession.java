package dev.viewstamped.internal.feature.session;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/**
 * Snapshot of an HTTP session with its serialized attributes, as a query returns it.
 *
 * @param session what stays the same when its id changes
 * @param createdAt when it was created
 * @param usedAt when it was used, as far as the group was told
 * @param timeoutMillis how long it is kept unused; negative for ever
 * @param attributes the attributes, serialized
 * @param superseded whether another session of the same user may have been used later, so
 * that the next access has to be recorded
 */
public record FoundSession(UUID session, Instant createdAt, Instant usedAt, long timeoutMillis,
		Map<String, byte[]> attributes, boolean superseded) {

}
