package dev.viewstamped.internal.feature.kubernetes;

import org.jspecify.annotations.Nullable;

/**
 * Interface to the Kubernetes API. Reads and scales the group's StatefulSet, evicts its
 * pods, and reads and writes the bootstrap marker. Each method throws a
 * {@link RuntimeException} if the API does not respond, in which case the outcome of the
 * call is unknown.
 */
public interface Cluster extends MarkerStore {

	/**
	 * Read the StatefulSet and its pods.
	 * @return the StatefulSet, or {@code null} if it does not exist
	 */
	@Nullable ObservedStatefulSet read();

	/**
	 * Scale the StatefulSet. Fails if it has been modified since it was read.
	 * @param set the StatefulSet as it was read
	 * @param replicas the desired number of pods
	 */
	void scale(ObservedStatefulSet set, int replicas);

	/**
	 * Evict a pod so that it is recreated. Fails if a different pod now has the same
	 * name.
	 * @return {@code true} if the pod was evicted, or {@code false} if the disruption
	 * budget currently forbids it
	 */
	boolean evict(ObservedPod pod);

}
