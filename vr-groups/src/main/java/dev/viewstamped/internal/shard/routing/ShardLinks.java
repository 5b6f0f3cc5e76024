package dev.viewstamped.internal.shard.routing;

import java.util.List;

import dev.viewstamped.internal.shard.model.ShardEntry;

/**
 * The links from this process to all groups. Implementations are thread-safe and do not
 * block.
 */
public interface ShardLinks {

	/**
	 * Return the link to the group of the local replica.
	 * @return that link, or the link to group 0 in a process without a replica
	 */
	ShardLink local();

	/**
	 * Return the link to group 0, whatever its ID.
	 * @return the link, which is {@link #local()} unless the local replica is in another
	 * group
	 */
	ShardLink first();

	/**
	 * Return the link to a group, and open it if necessary.
	 * @return {@link #first()} for group 0, and {@link #local()} for the local group
	 */
	ShardLink to(ShardEntry group);

	/**
	 * Update the addresses of the given groups, and close the links to all others.
	 * @param groups the groups that this process may still call
	 */
	void retain(List<ShardEntry> groups);

}
