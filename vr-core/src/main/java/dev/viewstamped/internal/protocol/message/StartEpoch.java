package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Membership;

/**
 * STARTEPOCH (§7.1): a new epoch has started, because the reconfiguration that ends the
 * previous one is committed. Sent to the members of both epochs, and in response to
 * {@link GetEpoch} or to any message from an earlier epoch. Between replicas it also
 * serves as the paper's NEWEPOCH. Clients receive {@link GroupFound} instead.
 *
 * @param header the sender, in the new epoch
 * @param membership the new and old configurations, and the initial state of the epoch
 * @param history the viewstamps of the log up to the reconfiguration, all of which is
 * committed
 */
public record StartEpoch(Header header, Membership membership, History history) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
