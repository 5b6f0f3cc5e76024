package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Membership;

/**
 * Response to the {@link GetState} of a witness that keeps only the log, if the entries
 * that it lacks are gone or too many. It takes the place of a checkpoint, and lets the
 * witness skip to the sender's last applied entry. Not in the paper.
 *
 * @param header the sender, in the view whose log follows the base
 * @param history the viewstamps up to the last applied entry
 * @param timestampNanos the replicated time of that entry
 * @param membership the membership after that entry
 */
public record NewBase(Header header, History history, long timestampNanos,
		Membership membership) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
