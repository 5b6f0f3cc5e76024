package dev.viewstamped.internal.protocol.model;

import java.util.List;

/**
 * A range of sibling pages in a checkpoint's Merkle tree, as requested in state transfer.
 *
 * @param path the child index at each level, from the root page down to the parent of the
 * range. Empty for the root page itself, which counts as child 0 of an imaginary parent
 * @param from the index of the first page, inclusive
 * @param to the end index, exclusive
 */
public record PageRange(List<Integer> path, int from, int to) {

	public PageRange {
		path = List.copyOf(path);
	}

}
