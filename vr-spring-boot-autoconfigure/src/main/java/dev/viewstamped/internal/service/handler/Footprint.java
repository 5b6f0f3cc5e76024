package dev.viewstamped.internal.service.handler;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import dev.viewstamped.internal.service.key.Partition;

/**
 * The parts of the state that a call has declared.
 *
 * @param partitions the partitions, in the order of their declaration
 * @param global whether the call may use the global state
 */
public record Footprint(Set<Partition> partitions, boolean global) {

	/** The footprint of a call without partition keys. */
	public static final Footprint GLOBAL = new Footprint(Set.of(), true);

	/**
	 * Return the first partition.
	 * @return the partition, or {@code null} if the call has no partition keys
	 */
	public @Nullable Partition first() {
		return this.partitions.isEmpty() ? null : this.partitions.iterator().next();
	}

}
