package dev.viewstamped.internal.protocol.message;

/**
 * STARTVIEWCHANGE (§4.2 step 1): either a non-binding vote for a view change (a
 * pre-vote), or the announcement that the sender has moved to the new view after a quorum
 * voted for it.
 *
 * @param header the sender, with the view that it votes to leave or the view that it has
 * entered
 * @param entered {@code true} for an announcement, {@code false} for a pre-vote
 */
public record StartViewChange(Header header, boolean entered) implements PeerMessage {

	@Override
	public Kind kind() {
		return this.entered ? Kind.BINDING : Kind.OTHER;
	}

}
