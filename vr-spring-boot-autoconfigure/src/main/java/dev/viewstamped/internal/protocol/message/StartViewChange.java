package dev.viewstamped.internal.protocol.message;

/**
 * STARTVIEWCHANGE (§4.2 step 1): either a non-binding vote for a view change (a
 * pre-vote), or the announcement that the sender has moved to the new view after a quorum
 * voted for it.
 *
 * @param header the sender; its view is the one to leave, or the one entered
 * @param entered which of the two
 */
public record StartViewChange(Header header, boolean entered) implements PeerMessage {

	@Override
	public Kind kind() {
		return this.entered ? Kind.PROMISE : Kind.OTHER;
	}

}
