package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Discovery request: a client or a joining process asks a replica for the group's current
 * members, epoch and view (§7.4). Members, standbys and replaced replicas all respond to
 * it.
 *
 * @param client the client ID of the requesting process
 */
public record LocateGroup(UUID client) implements ClientMessage {

}
