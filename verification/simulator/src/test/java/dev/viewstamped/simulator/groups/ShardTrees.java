package dev.viewstamped.simulator.groups;

import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardState;

/**
 * The names of the trees in which a group keeps its transactions, for tests in other
 * packages.
 */
public final class ShardTrees {

	public static final String LOCKS = ShardState.LOCKS;

	public static final String DECISIONS = ShardState.DECISIONS;

	public static final String PAUSE = ShardState.PAUSE;

	public static final String DIRECTORY = GroupDirectory.TREE;

	private ShardTrees() {
	}

}
