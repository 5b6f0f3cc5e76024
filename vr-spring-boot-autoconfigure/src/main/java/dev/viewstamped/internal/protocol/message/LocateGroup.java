package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Discovery request: a client or a joining process asks a replica for the group's current
 * members, epoch and view (§7.4). Answered by members, standbys and replicas that were
 * replaced.
 *
 * @param client identity of the asking process as a client
 */
public record LocateGroup(UUID client) implements ClientMessage {

}
