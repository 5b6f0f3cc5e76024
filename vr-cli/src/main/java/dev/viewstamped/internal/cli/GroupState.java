package dev.viewstamped.internal.cli;

import java.util.Map;

import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.protocol.state.PageTree;
import dev.viewstamped.internal.protocol.state.Tree;

/**
 * The state of one group in a backup. It has no unfinished transaction, because a backup
 * waits for those.
 *
 * @param trees the non-empty trees by name
 * @param nowNanos the time of the backup, in nanoseconds since the Unix epoch
 */
record GroupState(Map<String, Tree> trees, long nowNanos) {

	Tree tree(String name) {
		return this.trees.getOrDefault(name, PageTree.EMPTY);
	}

	Ownership ownership() {
		return Ownership.in(this::tree);
	}

	boolean isPartitioned(String map) {
		return PartitionedMaps.in(tree(PartitionedMaps.TREE)).containsKey(map);
	}

	ExpiryTimes expiryTimes(String map) {
		return new ExpiryTimes(tree(ExpiryTimes.treeName(map)), this.nowNanos, (_) -> ExpiryTimes.NEVER);
	}

}
