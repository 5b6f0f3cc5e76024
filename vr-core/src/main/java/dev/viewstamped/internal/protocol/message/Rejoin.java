package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * After a forced recovery, asks the new group's primary to admit an
 * {@linkplain dev.viewstamped.internal.protocol.model.GroupAncestry#absent() absent}
 * member as a standby. Not in the paper.
 *
 * @param header the sender, with the ID that it had in the old group
 * @param processId the ID of its process
 * @param replaced the process that the sender expects to replace under its member ID, or
 * {@link Join#NO_PROCESS}. This keeps a delayed request from replacing a newer process
 */
public record Rejoin(Header header, UUID processId, UUID replaced) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

}
