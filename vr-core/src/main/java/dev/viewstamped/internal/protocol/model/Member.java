package dev.viewstamped.internal.protocol.model;

/**
 * A member of the group: its ID and its address.
 *
 * @param memberId a number that the group assigns and never reuses
 * @param address the member's address, which is an attribute and not part of its identity
 */
public record Member(int memberId, String address) {

	/** The largest member ID that a group assigns. */
	public static final int MAX_ID = Integer.MAX_VALUE - 2;

}
