package dev.viewstamped.simulator;

import java.util.HashSet;
import java.util.Set;

/**
 * Collects the transitions, rules and phases of the policy that runs reach. A run never
 * leaves its thread.
 */
public final class PolicyCoverage {

	private static final ThreadLocal<Set<Object>> REACHED = ThreadLocal.withInitial(HashSet::new);

	private PolicyCoverage() {
	}

	public static void reach(Object part) {
		REACHED.get().add(part);
	}

	static Set<Object> reachedBy(Runnable runs) {
		REACHED.remove();
		runs.run();
		return Set.copyOf(REACHED.get());
	}

}
