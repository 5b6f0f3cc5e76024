package dev.viewstamped.internal.feature.kubernetes;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.internal.feature.kubernetes.Marker.State;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

@Tag("slow")
class KubernetesClusterTests {

	private final MockKubernetesApi api = MockKubernetesApi.crud();

	private final KubernetesCluster cluster = new KubernetesCluster(this.api.client(), MockKubernetesApi.NAMESPACE,
			"vr", "vr-cluster");

	@AfterEach
	void close() {
		this.api.close();
	}

	@Test
	void readReturnsSetAndPods() {
		this.api.create(3);
		ObservedStatefulSet set = Objects.requireNonNull(this.cluster.read());
		assertThat(set.replicas()).isEqualTo(3);
		assertThat(set.target()).isNull();
		assertThat(set.onDelete()).isTrue();
		assertThat(set.settled()).isTrue();
		assertThat(set.updateRevision()).isEqualTo(Sets.NEW);
		assertThat(set.availablePods()).isEqualTo(3);
		assertThat(MockKubernetesApi.ordinals(set)).containsExactly(0, 1, 2);
		assertThat(set.pods()).allSatisfy((pod) -> {
			assertThat(pod.ready()).isTrue();
			assertThat(pod.terminating()).isFalse();
			assertThat(pod.uid()).isNotEmpty();
			assertThat(set.isOutdated(pod)).isFalse();
		});
	}

	@Test
	void readIgnoresUnrelatedPods() {
		this.api.create(1);
		StatefulSet other = MockKubernetesApi.set(1);
		other.getMetadata().setUid("another");
		this.api.client().resource(MockKubernetesApi.pod(other, "vr-7")).create();
		this.api.client()
			.resource(MockKubernetesApi.pod(Objects.requireNonNull(this.api.client()
				.apps()
				.statefulSets()
				.inNamespace(MockKubernetesApi.NAMESPACE)
				.withName("vr")
				.get()), "debug"))
			.create();
		assertThat(MockKubernetesApi.ordinals(Objects.requireNonNull(this.cluster.read()))).containsExactly(0);
	}

	@Test
	void readFollowsChanges() {
		assertThat(this.cluster.read()).isNull();
		this.api.create(3);
		StatefulSet changed = this.api.client()
			.apps()
			.statefulSets()
			.inNamespace(MockKubernetesApi.NAMESPACE)
			.withName("vr")
			.edit((set) -> {
				set.getSpec().setReplicas(5);
				set.getMetadata().setAnnotations(Map.of(ObservedStatefulSet.TARGET_ANNOTATION, "5"));
				return set;
			});
		this.api.create(changed, 10);
		Pod pod = this.api.create(changed, 4);
		pod.getStatus().getConditions().get(0).setStatus("False");
		this.api.client().resource(pod).updateStatus();
		ObservedStatefulSet set = Objects.requireNonNull(this.cluster.read());
		assertThat(set.replicas()).isEqualTo(5);
		assertThat(set.target()).isEqualTo("5");
		assertThat(MockKubernetesApi.ordinals(set)).containsExactly(0, 1, 2, 4, 10);
		assertThat(set.pods()).extracting(ObservedPod::ready).containsExactly(true, true, true, false, true);
	}

	@Test
	void mappingDetectsUnobservedGeneration() {
		StatefulSet set = MockKubernetesApi.set(3);
		set.getMetadata().setResourceVersion("1");
		assertThat(StatefulSetMapper.translate(set, List.of()).settled()).isTrue();
		set.getMetadata().setGeneration(5L);
		assertThat(StatefulSetMapper.translate(set, List.of()).settled()).isFalse();
	}

	@Test
	void mappingAppliesKubernetesDefaults() {
		StatefulSet set = new StatefulSetBuilder().withNewMetadata()
			.withResourceVersion("1")
			.endMetadata()
			.withNewSpec()
			.endSpec()
			.build();
		assertThat(StatefulSetMapper.translate(set, List.of()))
			.isEqualTo(new ObservedStatefulSet("1", 1, null, null, 0, false, true, "", 0, List.of()));
	}

	@ParameterizedTest
	@ValueSource(strings = { "vr.viewstamped.dev/target-replicas", "viewstamped.dev/target-replica",
			"viewstamped.dev/Target-Replicas", "target-replicas" })
	void mappingReportsMisspelledAnnotation(String name) {
		StatefulSet set = MockKubernetesApi.set(3);
		set.getMetadata().setResourceVersion("1");
		set.getMetadata().setAnnotations(Map.of("another.dev/target-replicas", "5", name, "3"));
		ObservedStatefulSet observed = StatefulSetMapper.translate(set, List.of());
		assertThat(observed.target()).isNull();
		assertThat(observed.unknownAnnotation()).isEqualTo(name);
	}

	@Test
	void readMarkerWhenMissingReturnsNull() {
		assertThat(this.cluster.readMarker()).isNull();
	}

	@Test
	void readMarkerWithoutDataIsNew() {
		this.api.createMarker(Map.of());
		Marker marker = Objects.requireNonNull(this.cluster.readMarker());
		assertThat(marker.state()).isEqualTo(State.NEW);
		assertThat(marker.groupId()).isEmpty();
	}

	@Test
	void readMarkerWithUnknownStateFails() {
		this.api.createMarker(Map.of("state", "DONE"));
		assertThatIllegalStateException().isThrownBy(this.cluster::readMarker).withMessageContaining("state 'DONE'");
	}

	@Test
	void writeMarkerPreservesOtherData() {
		this.api.createMarker(Map.of("note", "mine"));
		Marker marker = Objects.requireNonNull(this.cluster.readMarker());
		assertThat(this.cluster.writeMarker(new Marker(State.FORMED, "abc", marker.version()))).isTrue();
		Marker written = Objects.requireNonNull(this.cluster.readMarker());
		assertThat(written.state()).isEqualTo(State.FORMED);
		assertThat(written.groupId()).isEqualTo("abc");
		assertThat(written.version()).isNotEqualTo(marker.version());
		assertThat(this.api.client()
			.configMaps()
			.inNamespace(MockKubernetesApi.NAMESPACE)
			.withName("vr-cluster")
			.get()
			.getData()).containsEntry("note", "mine");
	}

	@Test
	void writeMarkerWithStaleVersionDoesNothing() {
		this.api.createMarker(Map.of());
		Marker stale = Objects.requireNonNull(this.cluster.readMarker());
		assertThat(this.cluster.writeMarker(new Marker(State.FORMED, "first", stale.version()))).isTrue();
		assertThat(this.cluster.writeMarker(new Marker(State.FORMED, "second", stale.version()))).isFalse();
		assertThat(Objects.requireNonNull(this.cluster.readMarker()).groupId()).isEqualTo("first");
	}

}
