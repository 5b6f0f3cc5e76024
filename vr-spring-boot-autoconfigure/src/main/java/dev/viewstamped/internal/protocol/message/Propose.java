package dev.viewstamped.internal.protocol.message;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Bootstrap message by which the coordinator, the member with the lowest id, proposes to
 * form a new, empty group.
 *
 * @param header the coordinator, with the new group's identity
 * @param boots the process of each member, by ascending member id
 * @param tokens the latest token of each member, by ascending member id
 * @param versions the newest versions that all founders support
 */
public record Propose(Header header, List<UUID> boots, List<UUID> tokens, Versions versions) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OUTSIDE_GROUP;
	}

}
