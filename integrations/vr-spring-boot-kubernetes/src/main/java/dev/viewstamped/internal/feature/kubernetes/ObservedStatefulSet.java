package dev.viewstamped.internal.feature.kubernetes;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * A StatefulSet and its pods, as read from Kubernetes.
 *
 * @param resourceVersion the resource version, which changes whenever the StatefulSet is
 * modified
 * @param replicas the desired number of pods
 * @param target the value of the {@value #TARGET_ANNOTATION} annotation, or {@code null}
 * if it is absent. The group is resized to this value first, and the StatefulSet follows
 * @param unknownAnnotation the name of an unrecognized annotation that appears to be
 * meant for the group, or {@code null} if there is none
 * @param firstOrdinal the ordinal of the first pod
 * @param onDelete whether the update strategy is {@code OnDelete}, which replaces pods
 * only when they are deleted
 * @param settled whether the StatefulSet controller has observed the latest change, so
 * that the revision matches the current template
 * @param updateRevision the revision of the template, or an empty string if it is not
 * known yet
 * @param availablePods the number of pods that have been ready for at least
 * {@code minReadySeconds}
 * @param pods the pods, by ascending ordinal
 */
public record ObservedStatefulSet(String resourceVersion, int replicas, @Nullable String target,
		@Nullable String unknownAnnotation, int firstOrdinal, boolean onDelete, boolean settled, String updateRevision,
		int availablePods, List<ObservedPod> pods) {

	/** Name of the annotation that specifies the desired size of the group. */
	public static final String TARGET_ANNOTATION = "viewstamped.dev/target-replicas";

	public ObservedStatefulSet {
		pods = List.copyOf(pods);
	}

	public @Nullable ObservedPod pod(int ordinal) {
		for (ObservedPod pod : this.pods) {
			if (pod.name().ordinal() == ordinal) {
				return pod;
			}
		}
		return null;
	}

	public boolean isOutdated(ObservedPod pod) {
		return pod.name().ordinal() < this.replicas && !this.updateRevision.isEmpty()
				&& !Objects.equals(pod.revision(), this.updateRevision);
	}

}
