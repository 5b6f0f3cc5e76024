package dev.viewstamped.internal.protocol.message;

/**
 * Asks the primary of a view to resend {@link StartView}. Sent by a replica that missed
 * the start of that view.
 *
 * @param header the sender, in its current view
 * @param wantedView the requested view
 */
public record GetView(Header header, long wantedView) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
