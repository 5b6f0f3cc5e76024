package dev.viewstamped.internal.feature.kubernetes;

import java.util.List;
import java.util.Map;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import org.jspecify.annotations.Nullable;

/**
 * Reads and updates the group's StatefulSet, pods and bootstrap marker through the
 * Fabric8 Kubernetes client, without a cache. The marker is a ConfigMap.
 */
public final class KubernetesCluster implements Cluster {

	private final KubernetesClient client;

	private final String namespace;

	private final String set;

	private final MarkerStore marker;

	/**
	 * Create a new instance.
	 * @param client the Kubernetes API client
	 * @param namespace the namespace of all resources
	 * @param set the name of the StatefulSet
	 * @param marker the name of the ConfigMap that holds the marker
	 */
	public KubernetesCluster(KubernetesClient client, String namespace, String set, String marker) {
		this.client = client;
		this.namespace = namespace;
		this.set = set;
		this.marker = new MarkerConfigMap(client, namespace, marker);
	}

	@Override
	public @Nullable ObservedStatefulSet read() {
		StatefulSet found = set().get();
		if (found == null) {
			return null;
		}
		LabelSelector selector = found.getSpec().getSelector();
		Map<String, String> labels = (selector != null && selector.getMatchLabels() != null) ? selector.getMatchLabels()
				: Map.of();
		List<Pod> pods = this.client.pods().inNamespace(this.namespace).withLabels(labels).list().getItems();
		return StatefulSetMapper.translate(found, pods);
	}

	/**
	 * {@inheritDoc} Uses the {@code scale} subresource, because permission to modify the
	 * StatefulSet itself would also allow changing what the pods run.
	 */
	@Override
	public void scale(ObservedStatefulSet set, int replicas) {
		String patch = "{\"metadata\":{\"resourceVersion\":\"" + set.resourceVersion() + "\"},\"spec\":{\"replicas\":"
				+ replicas + "}}";
		set().subresource("scale").patch(PatchContext.of(PatchType.JSON_MERGE), patch);
	}

	private RollableScalableResource<StatefulSet> set() {
		return this.client.apps().statefulSets().inNamespace(this.namespace).withName(this.set);
	}

	@Override
	public boolean evict(ObservedPod pod) {
		String name = pod.name().toString();
		DeleteOptions sameUid = new DeleteOptionsBuilder().withNewPreconditions()
			.withUid(pod.uid())
			.endPreconditions()
			.build();
		Eviction eviction = new EvictionBuilder().withNewMetadata()
			.withName(name)
			.withNamespace(this.namespace)
			.endMetadata()
			.withDeleteOptions(sameUid)
			.build();
		return this.client.pods().inNamespace(this.namespace).withName(name).evict(eviction);
	}

	@Override
	public @Nullable Marker readMarker() {
		return this.marker.readMarker();
	}

	@Override
	public boolean writeMarker(Marker marker) {
		return this.marker.writeMarker(marker);
	}

}
