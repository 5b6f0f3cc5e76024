package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * Response to {@link LocatePrimary}: the current primary, if it is known.
 *
 * @param groupId the group ID
 * @param client the client ID
 * @param epoch the responding replica's epoch
 * @param view the responding replica's view
 * @param primary the member ID of the primary, or -1 if the replica knows none
 */
public record PrimaryLocation(UUID groupId, UUID client, long epoch, long view, int primary) implements ClientMessage {

}
