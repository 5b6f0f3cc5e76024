package dev.viewstamped.internal.protocol.model;

import java.util.UUID;

/**
 * A non-voting replica that follows the group, so that it is up to date when it becomes a
 * member (§7.5). It is assigned an ID when it asks to join, and later keeps that ID as a
 * member. IDs are never reused. Until the standby becomes a member, a new process at the
 * same address counts as a new incarnation of the same standby.
 *
 * @param memberId the ID of the standby
 * @param address the address of the standby
 * @param processId the ID of its process
 * @param incarnation its incarnation number, starting at 0
 * @param leaving whether the log records that the standby is about to exit. It is then
 * never promoted, and no forced recovery waits for it
 */
public record Standby(int memberId, String address, UUID processId, long incarnation, boolean leaving) {

	public Standby(int memberId, String address, UUID processId, long incarnation) {
		this(memberId, address, processId, incarnation, false);
	}

	public Standby asLeaving() {
		return new Standby(this.memberId, this.address, this.processId, this.incarnation, true);
	}

}
