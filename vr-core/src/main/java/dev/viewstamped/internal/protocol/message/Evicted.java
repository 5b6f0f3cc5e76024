package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Notifies a client that its session was evicted from the client table or is unknown to
 * the group. Unanswered requests of that session have an unknown outcome.
 *
 * @param groupId the group ID
 * @param client the client ID
 * @param session the session
 */
public record Evicted(UUID groupId, UUID client, long session) implements ClientMessage {

}
