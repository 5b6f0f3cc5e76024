package dev.viewstamped.internal.feature.kubernetes;

import java.util.List;

/**
 * The next action that a Kubernetes reconciler has chosen: reconfigure the group, scale
 * the StatefulSet, evict a pod, wait, rest, or do nothing.
 */
sealed interface ReconcilerAction {

	/**
	 * No action, because the desired state has been reached or another replica is
	 * responsible.
	 */
	ReconcilerAction NONE = new None();

	/**
	 * Do nothing.
	 */
	record None() implements ReconcilerAction {

	}

	/**
	 * Do nothing, because the reconciler does not manage this group. Unlike a
	 * {@link Wait}, this needs no attention.
	 *
	 * @param reason why the reconciler does not manage the group
	 */
	record Rest(String reason) implements ReconcilerAction {
	}

	/**
	 * Wait, because a necessary action is currently blocked.
	 *
	 * @param code a short code for the reason
	 * @param message what the reconciler is waiting for, and how to resolve it
	 */
	record Wait(String code, String message) implements ReconcilerAction {

	}

	/**
	 * Request a reconfiguration from the primary.
	 *
	 * @param expectedEpoch the current epoch, which the reconfiguration ends
	 * @param members the addresses of the members in the new configuration
	 */
	record Reconfigure(long expectedEpoch, List<String> members) implements ReconcilerAction {

	}

	/**
	 * Scale the StatefulSet.
	 *
	 * @param replicas the new number of pods
	 */
	record Scale(int replicas) implements ReconcilerAction {

	}

	/**
	 * Evict a pod.
	 *
	 * @param pod the pod to evict
	 */
	record Evict(ObservedPod pod) implements ReconcilerAction {

	}

}
