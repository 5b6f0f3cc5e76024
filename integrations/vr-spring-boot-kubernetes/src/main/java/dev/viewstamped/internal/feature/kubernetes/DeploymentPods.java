package dev.viewstamped.internal.feature.kubernetes;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.spi.platform.Platform;
import dev.viewstamped.internal.spi.platform.ReplicaView;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;

/**
 * The pods that the headless Service of a Deployment selects, according to the Kubernetes
 * API.
 */
public final class DeploymentPods implements Platform {

	private static final Set<String> TERMINATED = Set.of("Succeeded", "Failed");

	private final KubernetesClient client;

	private final String namespace;

	private final String service;

	private final BootstrapMarker marker;

	/**
	 * Create an instance.
	 * @param dns the DNS name of the Service, with or without a domain and a port
	 * @param marker the name of the ConfigMap that holds the marker
	 */
	public DeploymentPods(KubernetesClient client, String namespace, String dns, String marker) {
		this.client = client;
		this.namespace = namespace;
		this.service = dns.strip().split("[.:]")[0];
		this.marker = new BootstrapMarker(new MarkerConfigMap(client, namespace, marker), "ConfigMap '" + marker + "'");
	}

	BootstrapMarker marker() {
		return this.marker;
	}

	@Override
	public List<String> instances(String ownAddress) {
		Service found = this.client.services().inNamespace(this.namespace).withName(this.service).get();
		if (found == null || found.getSpec().getSelector().isEmpty()) {
			throw new IllegalStateException(
					"The namespace '%s' has no Service '%s' with a selector. Set vr.discovery.dns to the name of the headless Service"
						.formatted(this.namespace, this.service));
		}
		List<String> addresses = this.client.pods()
			.inNamespace(this.namespace)
			.withLabels(found.getSpec().getSelector())
			.list()
			.getItems()
			.stream()
			.filter((pod) -> pod.getSpec().getNodeName() != null && !TERMINATED.contains(pod.getStatus().getPhase()))
			.map((pod) -> address(pod, ownAddress))
			.toList();
		if (!addresses.contains(ownAddress)) {
			throw new IllegalStateException(
					"The pods of the Service '%s' are %s, which lacks this instance's address %s. Unless this pod has been deleted, remove vr.address"
						.formatted(this.service, addresses, ownAddress));
		}
		return addresses;
	}

	/**
	 * Return a pod's address. A running pod may have no IP in its status yet. Its name is
	 * then used as the host, so that it counts as an instance that does not answer.
	 */
	private static String address(Pod pod, String ownAddress) {
		boolean ipv6 = ownAddress.startsWith("[");
		return pod.getStatus()
			.getPodIPs()
			.stream()
			.map(PodIP::getIp)
			.filter((ip) -> ip.contains(":") == ipv6)
			.map((ip) -> ipv6 ? "[" + new InetSocketAddress(ip, 0).getAddress().getHostAddress() + "]" : ip)
			.findFirst()
			.orElse(pod.getMetadata().getName()) + ownAddress.substring(ownAddress.lastIndexOf(':'));
	}

	@Override
	public List<String> prepareBootstrap(String ownAddress) {
		this.marker.allowReplacement();
		return instances(ownAddress);
	}

	/**
	 * {@inheritDoc} Always {@code true}, even if the ConfigMap records an earlier group.
	 * A Deployment's pods never return with their state, so there is nothing to wait for.
	 */
	@Override
	public boolean mayBootstrap() {
		return true;
	}

	@Override
	public boolean hasRecordedGroup() {
		return this.marker.wouldReplaceGroup();
	}

	@Override
	public boolean admitsTraffic(ReplicaView replica) {
		return this.marker.admitsTraffic(replica);
	}

}
