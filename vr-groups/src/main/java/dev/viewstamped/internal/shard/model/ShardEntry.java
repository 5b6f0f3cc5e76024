package dev.viewstamped.internal.shard.model;

import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A group as the {@link GroupDirectory} lists it.
 *
 * @param number the number of the group
 * @param id its ID, or {@code null} if it has not registered since a restore
 * @param addresses the addresses of its members
 * @param level the application level that its members have agreed on
 * @param draining whether its slots are moving to the other groups
 */
public record ShardEntry(int number, @Nullable UUID id, List<String> addresses, int level, boolean draining) {

	public ShardEntry {
		addresses = List.copyOf(addresses);
	}

}
