package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Tells a client that its session was evicted from the client table, or is unknown to the
 * group. Unanswered requests of that session have an unknown outcome.
 *
 * @param groupId the group
 * @param client identity of the client
 * @param session the session
 */
public record Evicted(UUID groupId, UUID client, long session) implements ClientMessage {

}
