package dev.viewstamped.manifests;

import java.net.URI;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.viewstamped.LibraryClasses;
import dev.viewstamped.internal.feature.kubernetes.DeploymentPods;
import dev.viewstamped.internal.feature.kubernetes.KubernetesCluster;
import dev.viewstamped.internal.feature.kubernetes.Marker;
import dev.viewstamped.internal.feature.kubernetes.ObservedStatefulSet;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v1.ScaleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.mockwebserver.http.RecordedRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Verifies that {@link ApiAccess}, against which the manifests' permissions are checked,
 * matches the requests that the code sends to the API server.
 */
@EnableKubernetesMockClient(crud = true, https = false)
@Tag("slow")
@Tag("thorough")
class ApiAccessTests {

	private static final String NAMESPACE = "group";

	private static final Pattern PATH = Pattern.compile("/apis?/(?:(?<group>[a-z0-9.]+)/)?v1/namespaces/" + NAMESPACE
			+ "/(?<resource>[a-z]+)(?:/(?<name>[a-z0-9-]+))?(?:/(?<sub>[a-z]+))?");

	/** The classes that call the API server. The tests below exercise all of them. */
	private static final Set<String> CALLERS = Set.of("KubernetesCluster", "MarkerConfigMap", "DeploymentPods");

	KubernetesMockServer server;

	KubernetesClient client;

	private final Set<String> permissions = Collections.synchronizedSet(new TreeSet<>());

	@Test
	void permissionsMatchActualRequests() throws InterruptedException {
		prepare();
		takeRequests();
		this.permissions.clear();
		KubernetesCluster cluster = new KubernetesCluster(this.client, NAMESPACE, "vr", ApiAccess.MARKER);
		cluster.writeMarker(new Marker(Marker.State.FORMED, "1", cluster.readMarker().version()));
		ObservedStatefulSet set = cluster.read();
		cluster.evict(set.pods().get(0));
		cluster.scale(set, 3);
		takeRequests();
		assertThat(this.permissions).isEqualTo(ApiAccess.all());
	}

	@Test
	void deploymentOnlyReadsItsServiceAndItsPods() throws InterruptedException {
		this.client
			.resource(new ServiceBuilder().withNewMetadata()
				.withName("vr-peers")
				.withNamespace(NAMESPACE)
				.endMetadata()
				.withNewSpec()
				.addToSelector("app", "shop")
				.endSpec()
				.build())
			.create();
		takeRequests();
		this.permissions.clear();
		DeploymentPods pods = new DeploymentPods(this.client, NAMESPACE, "vr-peers", ApiAccess.MARKER);
		assertThatIllegalStateException().isThrownBy(() -> pods.instances("deleted:8080"));
		takeRequests();
		assertThat(this.permissions).containsExactly("get on services vr-peers", "list on pods");
	}

	@Test
	void coversAllApiServerCallers() {
		Set<String> callers = LibraryClasses.ALL.stream()
			.filter((type) -> type.getPackageName().equals("dev.viewstamped.internal.feature.kubernetes"))
			.filter((type) -> type.getDirectDependenciesFromSelf()
				.stream()
				.anyMatch((dependency) -> dependency.getTargetClass().isEquivalentTo(KubernetesClient.class)))
			.map(JavaClass::getSimpleName)
			.collect(Collectors.toSet());
		assertThat(callers).containsExactlyInAnyOrderElementsOf(CALLERS);
	}

	private void prepare() {
		StatefulSet set = this.client
			.resource(new StatefulSetBuilder().withNewMetadata()
				.withName("vr")
				.withNamespace(NAMESPACE)
				.endMetadata()
				.withNewSpec()
				.withReplicas(5)
				.withNewSelector()
				.addToMatchLabels("app.kubernetes.io/name", "vr")
				.endSelector()
				.endSpec()
				.build())
			.createOr(NonDeletingOperation::update);
		this.client
			.resource(new PodBuilder().withNewMetadata()
				.withName("vr-0")
				.withNamespace(NAMESPACE)
				.addToLabels("app.kubernetes.io/name", "vr")
				.addToOwnerReferences(new OwnerReferenceBuilder().withUid(set.getMetadata().getUid()).build())
				.endMetadata()
				.withNewStatus()
				.endStatus()
				.build())
			.createOr(NonDeletingOperation::update);
		this.client
			.resource(new ConfigMapBuilder().withNewMetadata()
				.withName(ApiAccess.MARKER)
				.withNamespace(NAMESPACE)
				.endMetadata()
				.build())
			.createOr(NonDeletingOperation::update);
		this.server.expect()
			.post()
			.withPath("/api/v1/namespaces/" + NAMESPACE + "/pods/vr-0/eviction")
			.andReturn(201, new StatusBuilder().withStatus("Success").build())
			.always();
		this.server.expect()
			.patch()
			.withPath("/apis/apps/v1/namespaces/" + NAMESPACE + "/statefulsets/vr/scale")
			.andReturn(200, new ScaleBuilder().build())
			.always();
	}

	private void takeRequests() throws InterruptedException {
		RecordedRequest request = this.server.takeRequest(100, TimeUnit.MILLISECONDS);
		while (request != null) {
			this.permissions.add(permission(request));
			request = this.server.takeRequest(100, TimeUnit.MILLISECONDS);
		}
	}

	private static String permission(RecordedRequest request) {
		URI uri = URI.create(request.getPath());
		Matcher path = PATH.matcher(uri.getPath());
		assertThat(path.matches()).as(request.getPath()).isTrue();
		List<String> query = (uri.getQuery() != null) ? Arrays.asList(uri.getQuery().split("&")) : List.of();
		String verb = switch (request.getMethod()) {
			case "POST" -> "create";
			case "PUT" -> "update";
			case "PATCH" -> "patch";
			case "GET" -> query.contains("watch=true") ? "watch" : (path.group("name") != null) ? "get" : "list";
			default -> request.getMethod();
		};
		String name = path.group("name");
		String resource = path.group("resource");
		// Pod permissions are not restricted by name, because the names change with the
		// group size
		return ApiAccess.permission(verb, (path.group("group") != null) ? path.group("group") : "",
				(path.group("sub") != null) ? resource + "/" + path.group("sub") : resource,
				(name == null || resource.equals("pods")) ? "" : name);
	}

}
