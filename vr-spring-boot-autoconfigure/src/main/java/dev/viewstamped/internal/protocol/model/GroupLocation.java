package dev.viewstamped.internal.protocol.model;

import java.util.UUID;

/**
 * Result of group discovery (§7.4): the group's id, its current membership with
 * addresses, and a recent view.
 *
 * @param groupId the group
 * @param membership who takes part in it
 * @param view a view of its latest epoch, maybe not the latest
 */
public record GroupLocation(UUID groupId, Membership membership, long view) {

}
