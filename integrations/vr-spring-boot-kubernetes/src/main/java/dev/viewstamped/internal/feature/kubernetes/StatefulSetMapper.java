package dev.viewstamped.internal.feature.kubernetes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

import dev.viewstamped.internal.spi.platform.PodName;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import org.jspecify.annotations.Nullable;

/**
 * Converts the Kubernetes client's StatefulSet and pod objects into the immutable records
 * that the reconcilers read, filling in defaults.
 */
final class StatefulSetMapper {

	private static final Pattern OWN_ANNOTATION = Pattern.compile("([^/]+\\.)?viewstamped\\.dev/.*|target-replicas");

	private StatefulSetMapper() {
	}

	static ObservedStatefulSet translate(StatefulSet set, List<Pod> pods) {
		StatefulSetSpec spec = set.getSpec();
		StatefulSetStatus status = (set.getStatus() != null) ? set.getStatus() : new StatefulSetStatus();
		Map<String, String> annotations = orElse(set.getMetadata().getAnnotations(), Map.of());
		boolean onDelete = spec.getUpdateStrategy() != null && "OnDelete".equals(spec.getUpdateStrategy().getType());
		int firstOrdinal = (spec.getOrdinals() != null) ? orElse(spec.getOrdinals().getStart(), 0) : 0;
		boolean settled = orElse(status.getObservedGeneration(), 0L) >= orElse(set.getMetadata().getGeneration(), 0L);
		return new ObservedStatefulSet(set.getMetadata().getResourceVersion(), orElse(spec.getReplicas(), 1),
				annotations.get(ObservedStatefulSet.TARGET_ANNOTATION), findUnknownAnnotation(annotations.keySet()),
				firstOrdinal, onDelete, settled, (status.getUpdateRevision() != null) ? status.getUpdateRevision() : "",
				orElse(status.getAvailableReplicas(), 0), own(set, pods));
	}

	private static List<ObservedPod> own(StatefulSet set, List<Pod> pods) {
		List<ObservedPod> own = new ArrayList<>();
		for (Pod pod : pods) {
			PodName name = PodName.parse(pod.getMetadata().getName());
			if (name != null && name.set().equals(set.getMetadata().getName()) && belongsTo(set, pod)) {
				own.add(translate(name, pod));
			}
		}
		own.sort(Comparator.comparingInt((pod) -> pod.name().ordinal()));
		return own;
	}

	private static boolean belongsTo(StatefulSet set, Pod pod) {
		return pod.getMetadata()
			.getOwnerReferences()
			.stream()
			.anyMatch((owner) -> Objects.equals(owner.getUid(), set.getMetadata().getUid()));
	}

	private static ObservedPod translate(PodName name, Pod pod) {
		Map<String, String> labels = orElse(pod.getMetadata().getLabels(), Map.of());
		boolean ready = pod.getStatus() != null && pod.getStatus()
			.getConditions()
			.stream()
			.anyMatch((condition) -> "Ready".equals(condition.getType()) && "True".equals(condition.getStatus()));
		return new ObservedPod(name, pod.getMetadata().getUid(), labels.getOrDefault("controller-revision-hash", ""),
				ready, pod.getMetadata().getDeletionTimestamp() != null);
	}

	/**
	 * Find an annotation that looks like a misspelling of the target annotation, which
	 * would otherwise be silently ignored.
	 */
	private static @Nullable String findUnknownAnnotation(Set<String> annotations) {
		return annotations.stream()
			.filter((name) -> !name.equals(ObservedStatefulSet.TARGET_ANNOTATION)
					&& OWN_ANNOTATION.matcher(name).matches())
			.sorted()
			.findFirst()
			.orElse(null);
	}

	private static <T> T orElse(@Nullable T value, T other) {
		return (value != null) ? value : other;
	}

}
