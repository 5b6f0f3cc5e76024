package dev.viewstamped.internal.protocol.message;

/**
 * Request of a replica that missed the start of a view: asks that view's primary to send
 * {@link StartView} again.
 *
 * @param header the sender, in whatever view it is
 * @param wantedView the view asked for
 */
public record GetView(Header header, long wantedView) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
