package dev.viewstamped.internal.protocol.replica.core;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;

/**
 * Filter for messages of normal operation: lets through only those of this replica's own
 * view, from the primary to its backups and from them to the primary (§4). A message of
 * another view is late or early, and whoever needs an answer asks again.
 */
public final class ViewGate {

	private final ReplicaState state;

	public ViewGate(ReplicaState state) {
		this.state = state;
	}

	/**
	 * Whether to handle a message that only the primary of a view may send.
	 */
	public boolean admitsFromPrimary(PeerMessage message) {
		Header header = message.header();
		boolean admitted = this.state.isBackup() && header.view() == this.state.view()
				&& header.from() == this.state.primary();
		if (!admitted) {
			this.state.network().ignored(message, "this replica is not a backup of the sender in that view");
		}
		return admitted;
	}

	/**
	 * Whether to handle a message that only the primary of a view can make use of.
	 */
	public boolean admitsToPrimary(PeerMessage message) {
		boolean admitted = this.state.isPrimary() && message.header().view() == this.state.view();
		if (!admitted) {
			this.state.network().ignored(message, "this replica is not the primary of that view");
		}
		return admitted;
	}

}
