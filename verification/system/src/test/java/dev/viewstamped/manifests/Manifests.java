package dev.viewstamped.manifests;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

/**
 * The rendered objects of an overlay as one of its StatefulSets sees them, and the
 * problems found in them.
 */
final class Manifests {

	static final String NAME = "app.kubernetes.io/name";

	private static final String REPLICAS = "vr";

	private static final String WITNESS = "vr-witness";

	private final List<String> problems;

	private final List<HasMetadata> objects;

	private final String set;

	private Manifests(List<HasMetadata> objects, String set, List<String> problems) {
		this.objects = objects;
		this.set = set;
		this.problems = problems;
	}

	/**
	 * Render and check an overlay.
	 * @return a description of each problem
	 */
	static List<String> problemsOf(Path directory) {
		List<String> problems = new ArrayList<>();
		StrictModel model = new StrictModel(problems);
		List<HasMetadata> objects = Kustomization.render(directory)
			.stream()
			.map(model::read)
			.filter(Objects::nonNull)
			.toList();
		if (problems.isEmpty()) {
			List<Manifests> groups = groupsOf(objects, problems);
			groups.forEach(Manifests::check);
			if (groups.size() > 1) {
				new GroupsRules(groups).check();
			}
		}
		return problems;
	}

	/**
	 * Each group sees the objects with its name as a label, and those that all share.
	 */
	private static List<Manifests> groupsOf(List<HasMetadata> objects, List<String> problems) {
		List<String> sets = objects.stream()
			.filter(StatefulSet.class::isInstance)
			.map((set) -> set.getMetadata().getName())
			.filter((name) -> !name.equals(WITNESS))
			.toList();
		return sets.stream()
			.map((set) -> new Manifests(objects.stream()
				.filter((object) -> sets.size() == 1 || GroupsRules.isShared(object)
						|| set.equals(object.getMetadata().getLabels().get(NAME)))
				.toList(), set, problems))
			.toList();
	}

	private void check() {
		new WorkloadRules(this).check();
		new EnvironmentRules(this).check();
		new AccessRules(this).check();
		new NetworkRules(this).check();
		witness().ifPresent((witness) -> {
			new WorkloadRules(witness).checkPods();
			new EnvironmentRules(witness).check();
			new WitnessRules(this, witness).check();
		});
	}

	/** Return the objects as the StatefulSet of the full members sees them. */
	Manifests replicas() {
		return this.set.equals(WITNESS) ? new Manifests(this.objects, REPLICAS, this.problems) : this;
	}

	/** Return the objects as the StatefulSet of the witness sees them. */
	Optional<Manifests> witness() {
		return find(StatefulSet.class, WITNESS).map((found) -> new Manifests(this.objects, WITNESS, this.problems));
	}

	/** Return the number of pods in the group's StatefulSets. */
	int groupSize() {
		return all(StatefulSet.class).stream().mapToInt((found) -> found.getSpec().getReplicas()).sum();
	}

	List<HasMetadata> objects() {
		return this.objects;
	}

	<T extends HasMetadata> List<T> all(Class<T> type) {
		return this.objects.stream().filter(type::isInstance).map(type::cast).toList();
	}

	<T extends HasMetadata> Optional<T> find(Class<T> type, String name) {
		return all(type).stream().filter((object) -> object.getMetadata().getName().equals(name)).findFirst();
	}

	StatefulSet statefulSet() {
		return find(StatefulSet.class, this.set).orElseThrow();
	}

	PodSpec pod() {
		return statefulSet().getSpec().getTemplate().getSpec();
	}

	Container container() {
		return pod().getContainers().get(0);
	}

	Optional<EnvVar> variable(String name) {
		return container().getEnv().stream().filter((variable) -> variable.getName().equals(name)).findFirst();
	}

	String value(String name) {
		return variable(name).map(EnvVar::getValue).orElse("");
	}

	/** Return the name of the ConfigMap that the pods use as their marker. */
	String marker() {
		String number = value("VR_GROUPS_NUMBER");
		return variable("VR_KUBERNETES_BOOTSTRAPMARKER").map(EnvVar::getValue)
			.orElse(number.isEmpty() ? ApiAccess.MARKER : ApiAccess.MARKER + "-" + number);
	}

	/** Return whether the pods call the API server. */
	boolean usesApi() {
		return !value("VR_KUBERNETES_ENABLED").equals("false");
	}

	/** Return whether the given selector matches the pod labels. */
	boolean selectsPods(Map<String, String> selector) {
		Map<String, String> labels = statefulSet().getSpec().getTemplate().getMetadata().getLabels();
		return selector != null && !selector.isEmpty() && labels.entrySet().containsAll(selector.entrySet());
	}

	/** Return whether the container has the given port, by name or number. */
	boolean hasPort(IntOrString port) {
		return port != null && container().getPorts()
			.stream()
			.anyMatch((candidate) -> (port.getStrVal() != null) ? port.getStrVal().equals(candidate.getName())
					: candidate.getContainerPort().equals(port.getIntVal()));
	}

	void require(boolean condition, String problem) {
		if (!condition) {
			this.problems.add(problem);
		}
	}

}
