package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.GroupLocation;

/**
 * Reports the group's current members, epoch and view to a client or a joining process
 * (NEWEPOCH, §7.4). Sent in response to {@link LocateGroup}, and to {@link Join} once the
 * address belongs to a member or to the requesting standby.
 *
 * @param client the client ID of the requesting process
 * @param location the location of the group, as known to the responding replica
 * @param serving whether that replica has the state, and is in contact with a quorum
 * @param stateBytes the size of its state
 */
public record GroupFound(UUID client, GroupLocation location, boolean serving,
		long stateBytes) implements ClientMessage {

}
