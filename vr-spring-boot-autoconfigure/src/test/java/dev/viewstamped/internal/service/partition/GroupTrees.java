package dev.viewstamped.internal.service.partition;

/**
 * The names of the trees in which a group keeps its transactions, for tests in other
 * packages.
 */
public final class GroupTrees {

	public static final String LOCKS = GroupState.LOCKS;

	public static final String DECISIONS = GroupState.DECISIONS;

	public static final String PAUSE = GroupState.PAUSE;

	public static final String DIRECTORY = Directory.TREE;

	private GroupTrees() {
	}

}
