package dev.viewstamped.simulator.search;

import java.util.List;
import java.util.Set;

/**
 * The result of a search.
 *
 * @param world the name of the search
 * @param bounds its bounds
 * @param worlds the number of worlds visited
 * @param joint the number of distinct worlds when the remaining budgets are ignored
 * @param steps the number of steps taken between worlds
 * @param localStates the number of distinct states of individual replicas
 * @param messages the number of distinct messages sent
 * @param types the types of those messages
 * @param exhausted whether all worlds within the bounds were visited
 * @param depth the number of steps from the initial world to the farthest one
 * @param maxApplied the highest number of commands that a replica applied in any world
 * @param lastView the latest view in which a primary was seen
 * @param recovered the number of worlds in which a restarted member is in normal status
 * @param seconds the duration of the search
 * @param violation the property that some world violates, or an empty string
 * @param shortest the shortest schedule that leads to the violation
 * @param schedule the same schedule in readable form
 */
record SearchResult(String world, Bounds bounds, int worlds, int joint, long steps, int localStates, int messages,
		Set<String> types, boolean exhausted, int depth, int maxApplied, long lastView, int recovered, double seconds,
		String violation, List<Step> shortest, List<String> schedule) {

	@Override
	public String toString() {
		String summary = String.format(
				"Small world '%s' (%s): %d worlds (%d joint states), %d steps, depth %d, %s in %.1f s; %d states of replicas, "
						+ "%d messages, up to %d commands executed, primaries up to view %d, %d worlds with a "
						+ "recovered member",
				this.world, this.bounds, this.worlds, this.joint, this.steps, this.depth,
				this.exhausted ? "exhausted" : "not exhausted", this.seconds, this.localStates, this.messages,
				this.maxApplied, this.lastView, this.recovered);
		if (this.violation.isEmpty()) {
			return summary;
		}
		StringBuilder text = new StringBuilder(summary).append('\n').append(this.violation);
		for (int i = 0; i < this.schedule.size(); i++) {
			text.append('\n').append(i + 1).append(". ").append(this.schedule.get(i));
		}
		return text.toString();
	}

}
