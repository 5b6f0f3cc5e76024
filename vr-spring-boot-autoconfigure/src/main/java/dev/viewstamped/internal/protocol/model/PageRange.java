package dev.viewstamped.internal.protocol.model;

import java.util.List;

/**
 * A range of sibling pages in a checkpoint's Merkle tree, as requested in state transfer.
 *
 * @param path the child to go to at each level, from the root page down to the page above
 * them; empty for the root page itself, which is child 0 of nothing
 * @param from the first of them
 * @param to the child after the last one
 */
public record PageRange(List<Integer> path, int from, int to) {

	public PageRange {
		path = List.copyOf(path);
	}

}
