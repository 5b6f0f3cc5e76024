package dev.viewstamped.internal.map;

import java.util.LinkedHashSet;
import java.util.Set;

import dev.viewstamped.internal.map.key.Partition;
import org.jspecify.annotations.Nullable;

/**
 * The parts of the state that a call has declared.
 *
 * @param partitions the partitions, in the order of their declaration
 * @param global whether the call may use the global state
 */
public record Footprint(Set<Partition> partitions, boolean global) {

	/** The footprint of a call that uses no state of the application. */
	public static final Footprint NONE = new Footprint(Set.of(), false);

	/** The footprint of a call without partition keys. */
	public static final Footprint GLOBAL = new Footprint(Set.of(), true);

	public Footprint with(@Nullable Partition partition) {
		if (partition == null || this.partitions.contains(partition)) {
			return this;
		}
		Set<Partition> extended = new LinkedHashSet<>(this.partitions);
		extended.add(partition);
		return new Footprint(extended, this.global);
	}

	/**
	 * Return whether the declared partitions and global state could belong to different
	 * groups. If so, the limits of a transaction apply, even if one group has them all.
	 */
	public boolean maySpanGroups() {
		return this.partitions.size() + (this.global ? 1 : 0) > 1;
	}

	public @Nullable Partition first() {
		return this.partitions.isEmpty() ? null : this.partitions.iterator().next();
	}

}
