package dev.viewstamped.internal.feature.kubernetes;

import org.jspecify.annotations.Nullable;

/**
 * The desired size of the group: the value of the target annotation if present, or else
 * the size of the StatefulSet. It never depends on which pods currently exist.
 *
 * @param members the desired number of members
 * @param problem why the group cannot have that size, or {@code null} if it can
 */
record TargetSize(int members, ReconcilerAction.@Nullable Wait problem) {

	private static final int MIN_SIZE = 3;

	private static final int MAX_SIZE = 31;

	static TargetSize of(ObservedStatefulSet set) {
		String target = set.target();
		if (target == null) {
			return new TargetSize(set.replicas(), (set.unknownAnnotation() != null)
					? unknownAnnotation(set.unknownAnnotation()) : problem(set.replicas(), "The StatefulSet has "));
		}
		int members;
		try {
			members = Integer.parseInt(target.strip());
		}
		catch (NumberFormatException _) {
			return new TargetSize(0,
					new ReconcilerAction.Wait("size-invalid",
							"The annotation " + ObservedStatefulSet.TARGET_ANNOTATION + " has the value '" + target
									+ "', which is not a number. Set it to the desired size of the group"));
		}
		return new TargetSize(members,
				problem(members, "The annotation " + ObservedStatefulSet.TARGET_ANNOTATION + " requests "));
	}

	private static ReconcilerAction.Wait unknownAnnotation(String annotation) {
		return new ReconcilerAction.Wait("annotation-unknown", "The StatefulSet annotation " + annotation
				+ " is not recognized. Rename it to " + ObservedStatefulSet.TARGET_ANNOTATION + ", or remove it");
	}

	private static ReconcilerAction.@Nullable Wait problem(int members, String where) {
		if (members < MIN_SIZE || members > MAX_SIZE) {
			return new ReconcilerAction.Wait("size-invalid", where + members + " replicas, but a group must have "
					+ MIN_SIZE + " to " + MAX_SIZE + " members. The membership remains unchanged");
		}
		if (members % 2 == 0) {
			return new ReconcilerAction.Wait("size-even",
					where + members + " replicas, but a group of " + members
							+ " tolerates no more failures than a group of " + (members - 1) + ". Use " + (members - 1)
							+ " or " + (members + 1));
		}
		return null;
	}

}
