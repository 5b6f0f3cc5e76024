package dev.viewstamped.internal.feature.kubernetes;

import java.net.HttpURLConnection;
import java.util.Map;

import dev.viewstamped.internal.feature.kubernetes.Marker.State;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import org.jspecify.annotations.Nullable;

/**
 * The ConfigMap that holds the bootstrap marker.
 */
public final class MarkerConfigMap implements MarkerStore {

	private static final String STATE = "state";

	private static final String GROUP_ID = "groupId";

	private final KubernetesClient client;

	private final String namespace;

	private final String marker;

	public MarkerConfigMap(KubernetesClient client, String namespace, String marker) {
		this.client = client;
		this.namespace = namespace;
		this.marker = marker;
	}

	@Override
	public @Nullable Marker readMarker() {
		ConfigMap map = marker().get();
		if (map == null) {
			return null;
		}
		Map<String, String> data = (map.getData() != null) ? map.getData() : Map.of();
		return new Marker(state(data.getOrDefault(STATE, "")), data.getOrDefault(GROUP_ID, ""),
				map.getMetadata().getResourceVersion());
	}

	private State state(String value) {
		for (State state : State.values()) {
			if (state.name().equals(value)) {
				return state;
			}
		}
		if (value.isEmpty()) {
			return State.NEW;
		}
		throw new IllegalStateException(
				"The ConfigMap '" + this.marker + "' has the invalid state '" + value + "'. Set it to NEW or FORMED");
	}

	@Override
	public boolean writeMarker(Marker marker) {
		ConfigMap map = marker().get();
		if (map == null || !marker.version().equals(map.getMetadata().getResourceVersion())) {
			return false;
		}
		ConfigMap changed = new ConfigMapBuilder(map).addToData(STATE, marker.state().name())
			.addToData(GROUP_ID, marker.groupId())
			.build();
		try {
			this.client.resource(changed).inNamespace(this.namespace).update();
			return true;
		}
		catch (KubernetesClientException ex) {
			if (ex.getCode() == HttpURLConnection.HTTP_CONFLICT) {
				return false;
			}
			throw ex;
		}
	}

	private Resource<ConfigMap> marker() {
		return this.client.configMaps().inNamespace(this.namespace).withName(this.marker);
	}

}
