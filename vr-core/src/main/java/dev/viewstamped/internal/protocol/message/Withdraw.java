package dev.viewstamped.internal.protocol.message;

/**
 * Bootstrap message by which the coordinator aborts its proposal for a new group,
 * releasing the members that accepted it.
 *
 * @param header the coordinator, with the ID of the withdrawn group
 */
public record Withdraw(Header header) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

}
