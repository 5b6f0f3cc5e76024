package dev.viewstamped.internal.protocol.model;

import java.util.UUID;

/**
 * Result of group discovery (§7.4): the group's ID, its current membership with
 * addresses, and a recent view.
 *
 * @param groupId the group ID
 * @param membership the members and standbys
 * @param view a view of the latest epoch, not necessarily the latest view
 */
public record GroupLocation(UUID groupId, Membership membership, long view) {

}
