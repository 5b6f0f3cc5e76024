package dev.viewstamped.internal.feature.kubernetes;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesCrudDispatcher;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.mockwebserver.Context;
import io.fabric8.mockwebserver.MockWebServer;
import org.jspecify.annotations.Nullable;

/**
 * A mock Kubernetes API server with a StatefulSet {@code vr} in the namespace {@code ns}.
 */
public final class MockKubernetesApi implements AutoCloseable {

	/** The namespace. */
	public static final String NAMESPACE = "ns";

	/**
	 * Retries are disabled because their backoff adds up to seconds and the mock
	 * responses never change.
	 */
	private static final int RETRIES = 0;

	private static final Map<String, String> LABELS = Map.of("app", "vr");

	final KubernetesMockServer server;

	private final KubernetesClient client;

	private MockKubernetesApi(KubernetesMockServer server) {
		this.server = server;
		this.server.init(InetAddress.getLoopbackAddress(), 0);
		this.client = server
			.createClient((builder) -> builder.editOrNewConfig().withRequestRetryBackoffLimit(RETRIES).endConfig());
	}

	/**
	 * Create a server in CRUD mode, which stores the resources that it receives.
	 */
	public static MockKubernetesApi crud() {
		return new MockKubernetesApi(new KubernetesMockServer(new Context(), new MockWebServer(), new HashMap<>(),
				new KubernetesCrudDispatcher(), false));
	}

	/**
	 * Create a server that returns scripted responses.
	 */
	static MockKubernetesApi scripted() {
		return new MockKubernetesApi(new KubernetesMockServer(false));
	}

	/**
	 * Return a client for this server.
	 */
	public KubernetesClient client() {
		return this.client;
	}

	/**
	 * Create the StatefulSet with all of its pods ready.
	 */
	public void create(int replicas) {
		StatefulSet set = this.client.resource(set(replicas)).create();
		for (int ordinal = 0; ordinal < replicas; ordinal++) {
			create(set, ordinal);
		}
	}

	Pod create(StatefulSet set, int ordinal) {
		return this.client.resource(pod(set, "vr-" + ordinal)).create();
	}

	/**
	 * Create the ConfigMap that holds the marker.
	 */
	public void createMarker(Map<String, String> data) {
		this.client
			.resource(new ConfigMapBuilder().withNewMetadata()
				.withName("vr-cluster")
				.withNamespace(NAMESPACE)
				.endMetadata()
				.withData(data)
				.build())
			.create();
	}

	public void createService(String name) {
		this.client
			.resource(new ServiceBuilder().withNewMetadata()
				.withName(name)
				.withNamespace(NAMESPACE)
				.endMetadata()
				.withNewSpec()
				.withSelector(LABELS)
				.endSpec()
				.build())
			.create();
	}

	public void createPod(String name, @Nullable String node, String phase, String... ips) {
		this.client
			.resource(new PodBuilder().withNewMetadata()
				.withName(name)
				.withNamespace(NAMESPACE)
				.withLabels(LABELS)
				.endMetadata()
				.withNewSpec()
				.withNodeName(node)
				.endSpec()
				.withNewStatus()
				.withPhase(phase)
				.withPodIPs(Stream.of(ips).map(PodIP::new).toList())
				.endStatus()
				.build())
			.create();
	}

	static StatefulSet set(int replicas) {
		return new StatefulSetBuilder().withNewMetadata()
			.withName("vr")
			.withNamespace(NAMESPACE)
			.withGeneration(4L)
			.endMetadata()
			.withNewSpec()
			.withReplicas(replicas)
			.withServiceName("vr-peers")
			.withNewUpdateStrategy()
			.withType("OnDelete")
			.endUpdateStrategy()
			.withNewSelector()
			.withMatchLabels(LABELS)
			.endSelector()
			.endSpec()
			.withNewStatus()
			.withObservedGeneration(4L)
			.withAvailableReplicas(replicas)
			.withUpdateRevision(Sets.NEW)
			.endStatus()
			.build();
	}

	static Pod pod(StatefulSet set, String name) {
		return new PodBuilder().withNewMetadata()
			.withName(name)
			.withNamespace(NAMESPACE)
			.withLabels(Map.of("app", "vr", "controller-revision-hash", Sets.NEW))
			.addNewOwnerReference()
			.withApiVersion("apps/v1")
			.withKind("StatefulSet")
			.withName("vr")
			.withUid(set.getMetadata().getUid())
			.endOwnerReference()
			.endMetadata()
			.withNewStatus()
			.addNewCondition()
			.withType("Ready")
			.withStatus("True")
			.endCondition()
			.endStatus()
			.build();
	}

	static List<Integer> ordinals(ObservedStatefulSet set) {
		return set.pods().stream().map((pod) -> pod.name().ordinal()).toList();
	}

	/**
	 * Close the client and stop the server asynchronously. If a watch is closed while it
	 * is being opened, the server keeps writing to it for half a minute.
	 */
	@Override
	public void close() {
		this.client.close();
		CompletableFuture.runAsync(this.server::destroy);
	}

}
