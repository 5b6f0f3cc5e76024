package dev.viewstamped.internal.protocol.message;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Founding;
import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Bootstrap message by which the coordinator, the member with the lowest ID, proposes a
 * new group.
 *
 * @param header the coordinator, with the ID of the new group
 * @param processIds the process ID of each member, ordered by member ID
 * @param tokens the token from each member's latest {@link HelloResponse}, ordered by
 * member ID. A member ignores a proposal without its latest token
 * @param versions the newest versions that all initial members support
 * @param founding where the group starts if it is restored from a backup, or {@code null}
 * if it starts empty
 */
public record Propose(Header header, List<UUID> processIds, List<UUID> tokens, Versions versions,
		@Nullable Founding founding) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

}
