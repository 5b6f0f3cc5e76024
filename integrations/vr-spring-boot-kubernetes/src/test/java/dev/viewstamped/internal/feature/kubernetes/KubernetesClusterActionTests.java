package dev.viewstamped.internal.feature.kubernetes;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v1.ScaleBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.mockwebserver.http.RecordedRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the write operations of {@link KubernetesCluster} against an API server with
 * scripted responses.
 */
@Tag("slow")
class KubernetesClusterActionTests {

	private static final String EVICTION = "/api/v1/namespaces/ns/pods/vr-2/eviction";

	private static final String SCALE = "/apis/apps/v1/namespaces/ns/statefulsets/vr/scale";

	private final MockKubernetesApi api = MockKubernetesApi.scripted();

	private final KubernetesCluster cluster = new KubernetesCluster(this.api.client(), MockKubernetesApi.NAMESPACE,
			"vr", "vr-cluster");

	@AfterEach
	void close() {
		this.api.close();
	}

	@Test
	void evictSendsPodNameAndUid() throws InterruptedException {
		this.api.server.expect().post().withPath(EVICTION).andReturn(201, status(201)).once();
		assertThat(this.cluster.evict(Sets.pod(2))).isTrue();
		RecordedRequest request = this.api.server.getLastRequest();
		JsonNode body = JsonMapper.shared().readTree(request.getUtf8Body());
		assertThat(body.at("/apiVersion").asString()).isEqualTo("policy/v1");
		assertThat(body.at("/kind").asString()).isEqualTo("Eviction");
		assertThat(body.at("/metadata/name").asString()).isEqualTo("vr-2");
		assertThat(body.at("/deleteOptions/preconditions/uid").asString()).isEqualTo("uid-2");
	}

	@Test
	void evictWhenDisruptionBudgetRefusesReturnsFalse() {
		this.api.server.expect().post().withPath(EVICTION).andReturn(429, status(429)).always();
		assertThat(this.cluster.evict(Sets.pod(2))).isFalse();
	}

	@Test
	void evictWhenPodWasReplacedFails() {
		this.api.server.expect().post().withPath(EVICTION).andReturn(409, status(409)).always();
		assertThatExceptionOfType(KubernetesClientException.class).isThrownBy(() -> this.cluster.evict(Sets.pod(2)));
	}

	@Test
	void evictWithoutPermissionFails() {
		this.api.server.expect().post().withPath(EVICTION).andReturn(403, status(403)).always();
		assertThatExceptionOfType(KubernetesClientException.class).isThrownBy(() -> this.cluster.evict(Sets.pod(2)));
	}

	@Test
	void scalePatchesReplicasWithObservedResourceVersion() throws InterruptedException {
		expectRead();
		this.api.server.expect()
			.patch()
			.withPath(SCALE)
			.andReturn(200,
					new ScaleBuilder().withNewMetadata()
						.withName("vr")
						.endMetadata()
						.withNewSpec(3)
						.withNewStatus(5, "app=vr")
						.build())
			.once();
		this.cluster.scale(Sets.of(5).set(), 3);
		RecordedRequest request = this.api.server.getLastRequest();
		assertThat(request.getHeader("Content-Type")).startsWith("application/merge-patch+json");
		assertThat(request.getUtf8Body())
			.isEqualTo("{\"metadata\":{\"resourceVersion\":\"7\"},\"spec\":{\"replicas\":3}}");
	}

	@Test
	void scaleWhenSetWasModifiedFails() {
		expectRead();
		this.api.server.expect().patch().withPath(SCALE).andReturn(409, status(409)).always();
		assertThatExceptionOfType(KubernetesClientException.class)
			.isThrownBy(() -> this.cluster.scale(Sets.of(5).set(), 3));
	}

	@Test
	void writeMarkerOnConflictReturnsFalse() {
		String path = "/api/v1/namespaces/ns/configmaps/vr-cluster";
		this.api.server.expect()
			.get()
			.withPath(path)
			.andReturn(200,
					new ConfigMapBuilder().withNewMetadata()
						.withName("vr-cluster")
						.withNamespace(MockKubernetesApi.NAMESPACE)
						.withResourceVersion("5")
						.endMetadata()
						.build())
			.always();
		this.api.server.expect().put().withPath(path).andReturn(409, status(409)).always();
		assertThat(this.cluster.writeMarker(new Marker(Marker.State.FORMED, "abc", "5"))).isFalse();
	}

	private void expectRead() {
		this.api.server.expect()
			.get()
			.withPath("/apis/apps/v1/namespaces/ns/statefulsets/vr")
			.andReturn(200, MockKubernetesApi.set(5))
			.always();
	}

	private static Status status(int code) {
		return new StatusBuilder().withCode(code).withStatus("Failure").build();
	}

}
