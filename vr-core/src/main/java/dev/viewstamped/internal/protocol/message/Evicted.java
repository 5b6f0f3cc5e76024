package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Notifies a client that its session was evicted from the client table or is unknown to
 * the group. A request of that session has an unknown outcome, unless each of its
 * transmissions is {@link Refused}.
 *
 * @param groupId the group ID
 * @param client the client ID
 * @param session the session
 */
public record Evicted(UUID groupId, UUID client, long session) implements ClientMessage {

}
