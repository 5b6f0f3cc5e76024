package dev.viewstamped.internal.protocol.model;

/**
 * A member of the group: its id and its address.
 *
 * @param memberId a small number, assigned by the group and never reused
 * @param address where the member is reached; an attribute, not its identity
 */
public record Member(int memberId, String address) {

	/** The largest member ID that a group assigns. */
	public static final int MAX_ID = (1 << 16) - 1;

}
