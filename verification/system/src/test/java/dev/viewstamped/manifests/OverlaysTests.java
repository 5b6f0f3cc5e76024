package dev.viewstamped.manifests;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that the overlays in {@code k8s/} meet the application's requirements.
 */
@Tag("slow")
@Tag("thorough")
class OverlaysTests {

	@TempDir
	Path scratch;

	@ParameterizedTest
	@ValueSource(
			strings = { "dev", "minimal", "production", "production-with-all", "witness-with-all", "groups-with-all" })
	void hasNoProblems(String overlay) {
		assertThat(Manifests.problemsOf(Overlays.directory(overlay, this.scratch))).isEmpty();
	}

	/**
	 * If two groups shared an object, the second group would take over the cluster-scoped
	 * objects of the first.
	 */
	@Test
	void groupsInDifferentNamespacesShareNoObjects() {
		Path production = Overlays.copyOf("production-with-all", this.scratch);
		Set<String> first = ids(production);
		Overlays.edit(production.resolve("kustomization.yaml"), "namespace: vr", "namespace: payments");
		assertThat(Manifests.problemsOf(production)).isEmpty();
		assertThat(ids(production)).hasSameSizeAs(first).doesNotContainAnyElementsOf(first);
	}

	/**
	 * A change to the StatefulSet could be refused, or would replace the pods.
	 */
	@Test
	void groupZeroIsTheGroupOfProduction() {
		Path groups = Overlays.copyOf("groups", this.scratch);
		Path production = groups.resolveSibling("production");
		Overlays.edit(production.resolve("kustomization.yaml"), "newTag: ",
				"newName: your-application\n  newTag: \"1.0\" # ");
		assertThat(ids(groups)).containsAll(ids(production));
		assertThat(Kustomization.render(groups)).containsAll(Kustomization.render(production)
			.stream()
			.filter((object) -> !Set.of("Service", "NetworkPolicy").contains(object.get("kind")))
			.toList());
	}

	/**
	 * The other rules concern StatefulSets.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "deployment", "deployment-with-all" })
	void deploymentDiscoversAllOfItsPods(String overlay) {
		Map<String, HasMetadata> objects = objects(overlay);
		PodTemplateSpec pod = ((Deployment) Objects.requireNonNull(objects.get("Deployment vr"))).getSpec()
			.getTemplate();
		List<EnvVar> variables = pod.getSpec().getContainers().get(0).getEnv();
		assertThat(variables).contains(new EnvVar("VR_DISCOVERY_DNS", "vr-peers", null))
			.map(EnvVar::getName)
			.contains("VR_TRANSPORT_SECRET", "VR_TRANSPORT_ACCEPTEDSECRET")
			.filteredOn((name) -> name.startsWith("VR_"))
			.allMatch(KnownProperties.onClasspath()::contains);
		assertThat(objects).containsKey("ServiceAccount " + pod.getSpec().getServiceAccountName());
		assertThat(objects.get("Service vr-peers")).isInstanceOfSatisfying(Service.class, (service) -> {
			assertThat(service.getSpec().getClusterIP()).isEqualTo("None");
			assertThat(service.getSpec().getPublishNotReadyAddresses()).isTrue();
			assertThat(service.getSpec().getSelector()).isEqualTo(pod.getMetadata().getLabels());
		});
	}

	@Test
	void recommendedOverlayHasVolumesForDataBackupsAndOldPages() {
		Map<String, HasMetadata> objects = objects("recommended");
		assertThat(objects).containsOnlyKeys("StatefulSet vr", "Service vr", "Service vr-peers", "ServiceAccount vr",
				"NetworkPolicy vr", "PodDisruptionBudget vr");
		Container container = ((StatefulSet) Objects.requireNonNull(objects.get("StatefulSet vr"))).getSpec()
			.getTemplate()
			.getSpec()
			.getContainers()
			.getFirst();
		assertThat(container.getEnv()).map(EnvVar::getName)
			.contains("VR_DISCOVERY_DNS", "VR_STORAGE_DIRECTORY", "VR_BACKUP_DIRECTORY", "VR_BOOTSTRAPDATE")
			.filteredOn((name) -> name.startsWith("VR_"))
			.allMatch(KnownProperties.onClasspath()::contains);
		assertThat(container.getVolumeMounts()).map(VolumeMount::getName).containsExactly("data", "backups", "tmp");
	}

	@Test
	void namePrefixReachesTheMarkerAndThePermissions() {
		Path production = Overlays.copyOf("production", this.scratch);
		Overlays.edit(production.resolve("kustomization.yaml"), "resources:", "namePrefix: shop-\nresources:");
		assertThat(Kustomization.render(production).toString())
			.contains("value=shop-vr-cluster", "resourceNames=[shop-vr]")
			.doesNotContain("resourceNames=[vr");
	}

	private Map<String, HasMetadata> objects(String overlay) {
		List<String> problems = new ArrayList<>();
		Map<String, HasMetadata> objects = Kustomization.render(Overlays.directory(overlay, this.scratch))
			.stream()
			.map(new StrictModel(problems)::read)
			.filter(Objects::nonNull)
			.collect(Collectors.toMap((object) -> object.getKind() + " " + object.getMetadata().getName(),
					(object) -> object));
		assertThat(problems).isEmpty();
		return objects;
	}

	private static Set<String> ids(Path overlay) {
		return Kustomization.render(overlay).stream().map((object) -> {
			Map<String, Object> metadata = YamlDocuments.asMap(object.get("metadata"));
			return object.get("kind") + " " + metadata.get("name") + " in " + metadata.get("namespace");
		}).collect(Collectors.toSet());
	}

}
