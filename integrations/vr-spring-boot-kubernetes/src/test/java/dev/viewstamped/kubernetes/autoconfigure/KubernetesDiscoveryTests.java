package dev.viewstamped.kubernetes.autoconfigure;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;

import com.sun.net.httpserver.HttpServer;
import dev.viewstamped.autoconfigure.DiscoveringApplications;
import dev.viewstamped.internal.feature.kubernetes.MockKubernetesApi;
import dev.viewstamped.internal.protocol.message.Header;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests of discovery together with the Kubernetes API.
 */
@Tag("slow")
@Timeout(240)
class KubernetesDiscoveryTests extends DiscoveringApplications {

	@Test
	@Tag("thorough")
	void kubernetesApiRulesOutAGroupThatDnsWouldAllow() throws IOException {
		try (MockKubernetesApi api = MockKubernetesApi.crud()) {
			api.createService("localhost");
			api.createPod("own", "node", "Running", "127.0.0.1");
			api.createPod("hidden", "node", "Running", "127.0.0.2");
			this.running.put(0,
					application(0)
						.initializers((context) -> context.getBeanFactory().registerSingleton("client", api.client()))
						.run(ALONE, "--server.address=127.0.0.1", "--vr.discovery.dns=localhost",
								"--spring.main.cloud-platform=kubernetes", "--vr.kubernetes.namespace=ns",
								"--vr.bootstrap-date=" + LocalDate.now(ZoneOffset.UTC),
								"--vr.kubernetes.bootstrap-marker=vr-cluster"));
			awaitCondition(0, "There is no ConfigMap 'vr-cluster'");
			api.createMarker(Map.of("state", "FORMED", "groupId", "lost"));
			awaitCondition(0, "127.0.0.2:" + this.firstPort);
			HttpServer otherPath = HttpServer.create(new InetSocketAddress("127.0.0.2", this.firstPort), 0);
			try {
				otherPath.start();
				awaitCondition(0, "may hold the group that the marker records");
			}
			finally {
				otherPath.stop(0);
			}
			api.client().pods().inNamespace("ns").withName("hidden").delete();
			assertThat(append(0, "a")).isEqualTo("a");
			Awaitility.await()
				.atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(
						api.client().configMaps().inNamespace("ns").withName("vr-cluster").get().getData())
					.containsEntry("groupId", Header.format(replica(0).groupId())));
		}
	}

}
