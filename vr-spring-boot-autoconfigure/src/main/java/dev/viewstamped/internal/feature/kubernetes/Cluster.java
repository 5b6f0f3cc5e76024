package dev.viewstamped.internal.feature.kubernetes;

import org.jspecify.annotations.Nullable;

/**
 * Interface to the Kubernetes API: reads and scales the group's StatefulSet, evicts its
 * pods, and reads and writes the bootstrap marker. Each method throws a
 * {@link RuntimeException} if there is no answer, after which it is not known whether
 * something was changed.
 */
public interface Cluster {

	/**
	 * Read the StatefulSet and its pods.
	 * @return the set; {@code null} if there is none
	 */
	@Nullable ObservedStatefulSet read();

	/**
	 * Set the size of the StatefulSet.
	 * @param set the set as it was read; it fails if that was changed since then
	 * @param replicas how many pods it is to have
	 */
	void scale(ObservedStatefulSet set, int replicas);

	/**
	 * Have a pod stopped so that it is made anew.
	 * @param pod the pod; it fails if another one has the name by now
	 * @return whether it was evicted; {@code false} if the disruption budget does not
	 * admit it now
	 */
	boolean evict(ObservedPod pod);

	/**
	 * Read the marker.
	 * @return the marker; {@code null} if nothing was made to hold one
	 */
	@Nullable Marker readMarker();

	/**
	 * Write the marker, if it is still of the version that was read.
	 * @param marker the marker
	 * @return {@code false} if it was changed by somebody else
	 */
	boolean writeMarker(Marker marker);

}
