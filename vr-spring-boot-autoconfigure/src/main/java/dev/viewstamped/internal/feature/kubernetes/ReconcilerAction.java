package dev.viewstamped.internal.feature.kubernetes;

import java.util.List;

/**
 * The next action that a Kubernetes reconciler has chosen: reconfigure the group, scale
 * the StatefulSet, evict a pod, wait, or do nothing.
 */
sealed interface ReconcilerAction {

	/** Nothing: what is, is what should be, or it is for another replica to act. */
	ReconcilerAction REST = new Rest();

	/**
	 * Nothing.
	 */
	record Rest() implements ReconcilerAction {

	}

	/**
	 * Something, but not now.
	 *
	 * @param code short name of the reason
	 * @param message what is waited for, and what to do about it
	 */
	record Wait(String code, String message) implements ReconcilerAction {

	}

	/**
	 * Ask the primary for another configuration.
	 *
	 * @param expectedEpoch the epoch that is to end
	 * @param members addresses of the members of the new configuration
	 */
	record Reconfigure(long expectedEpoch, List<String> members) implements ReconcilerAction {

	}

	/**
	 * Set the size of the StatefulSet.
	 *
	 * @param replicas the size
	 */
	record Scale(int replicas) implements ReconcilerAction {

	}

	/**
	 * Evict a pod.
	 *
	 * @param pod the pod
	 */
	record Evict(ObservedPod pod) implements ReconcilerAction {

	}

}
