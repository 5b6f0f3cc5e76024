package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.GroupLocation;

/**
 * Tells a client or a joining process the group's current members, epoch and view
 * (NEWEPOCH, §7.4). Answers {@link LocateGroup}, and {@link Join} once the address is
 * that of a member or of the asking standby.
 *
 * @param client identity of the asking process as a client
 * @param location the group, as far as the answering replica knows
 */
public record GroupFound(UUID client, GroupLocation location) implements ClientMessage {

}
