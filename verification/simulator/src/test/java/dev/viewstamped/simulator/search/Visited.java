package dev.viewstamped.simulator.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The visited worlds. A world is skipped if it is subsumed by a visited one that differs
 * only in allowing more future steps, because everything reachable from the skipped world
 * is also reachable from the other.
 */
final class Visited {

	private final Map<World.Key, List<Remaining>> worlds = new HashMap<>();

	private int size;

	/**
	 * The steps that are still possible in a world.
	 *
	 * @param messages the messages that may be delivered
	 * @param left the remaining budgets
	 */
	private record Remaining(MessageSet messages, int[] left) {

		boolean includes(Remaining other) {
			for (int i = 0; i < this.left.length; i++) {
				if (this.left[i] < other.left[i]) {
					return false;
				}
			}
			return this.messages.includes(other.messages);
		}

		boolean isSameAs(Remaining other) {
			return Arrays.equals(this.left, other.left) && this.messages.equals(other.messages);
		}

	}

	/**
	 * Add a world.
	 * @return whether the world must be visited
	 */
	boolean add(World world) {
		Remaining remaining = new Remaining(world.messages(), world.left());
		List<Remaining> known = this.worlds.computeIfAbsent(world.key(), (key) -> new ArrayList<>(1));
		for (Remaining other : known) {
			if (other.includes(remaining)) {
				return false;
			}
		}
		known.removeIf(remaining::includes);
		known.add(remaining);
		this.size++;
		return true;
	}

	/**
	 * Return whether a previously added world must still be visited, which is the case
	 * unless a world added later subsumes it.
	 */
	boolean isNeeded(World world) {
		Remaining remaining = new Remaining(world.messages(), world.left());
		return this.worlds.getOrDefault(world.key(), List.of()).stream().anyMatch(remaining::isSameAs);
	}

	int size() {
		return this.size;
	}

	/**
	 * Return the number of distinct worlds when their possible future steps are ignored.
	 */
	int keys() {
		return this.worlds.size();
	}

}
