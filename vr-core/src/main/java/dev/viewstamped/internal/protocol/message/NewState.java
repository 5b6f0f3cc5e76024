package dev.viewstamped.internal.protocol.message;

import java.util.List;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Entry;

/**
 * NEWSTATE (§5.2): entries of the sender's log, in response to {@link GetState}.
 *
 * @param header the sender, in the view whose log the entries belong to
 * @param parent the viewstamp of the entry that precedes the first one, or the base of
 * the sender's log if it has truncated the requested entries
 * @param entries the entries, with consecutive op-numbers; empty if the sender lacks the
 * first requested one
 * @param commitNumber the sender's commit-number
 */
public record NewState(Header header, Viewstamp parent, List<Entry> entries, long commitNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.LOG;
	}

}
