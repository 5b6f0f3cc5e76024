package dev.viewstamped.internal.feature.kubernetes;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

@Tag("slow")
class DeploymentPodsTests {

	private static final String OWN = "10.0.0.1:8080";

	private final MockKubernetesApi api = MockKubernetesApi.crud();

	private final DeploymentPods pods = new DeploymentPods(this.api.client(), MockKubernetesApi.NAMESPACE,
			"peers.ns.svc:8080", "vr-cluster");

	@AfterEach
	void close() {
		this.api.close();
	}

	@Test
	void listsEveryPodThatMayRun() {
		this.api.createService("peers");
		this.api.createPod("own", "node", "Running", "10.0.0.1", "fd00::1");
		this.api.createPod("unreachable", "node", "Unknown", "fd00::2", "10.0.0.2");
		this.api.createPod("starting", "node", "Pending");
		this.api.createPod("unscheduled", null, "Pending");
		this.api.createPod("evicted", "node", "Failed", "10.0.0.3");
		assertThat(this.pods.instances(OWN)).containsExactlyInAnyOrder(OWN, "10.0.0.2:8080", "starting:8080");
		assertThat(this.pods.instances("[fd00:0:0:0:0:0:0:1]:80")).contains("[fd00:0:0:0:0:0:0:2]:80");
	}

	@Test
	void wrongSettingsProveNothing() {
		assertThatIllegalStateException().isThrownBy(() -> this.pods.prepareBootstrap(OWN))
			.withMessageContaining("no ConfigMap 'vr-cluster'");
		assertThatIllegalStateException().isThrownBy(() -> this.pods.instances(OWN))
			.withMessageContaining("no Service 'peers'");
		this.api.createService("peers");
		assertThatIllegalStateException().isThrownBy(() -> this.pods.instances(OWN))
			.withMessageContaining("lacks this instance's address");
	}

}
