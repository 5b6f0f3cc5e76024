package dev.viewstamped.manifests;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Implements the subset of kustomize that {@code k8s/} uses, so that the manifests can be
 * checked where kustomize is not installed. Rejects any feature that it does not support.
 * {@link KustomizationTests} compares its output with the real tool when that is
 * installed.
 */
final class Kustomization {

	private static final Set<String> KNOWN = Set.of("apiVersion", "kind", "namespace", "resources", "components",
			"patches", "replicas", "images", "transformers", "configurations", "nameSuffix", "labels");

	/** The fields of each kind that name other objects of a group. */
	private static final Map<String, List<String>> REFERENCES = Map.of("StatefulSet",
			List.of("spec/serviceName", "spec/template/spec/serviceAccountName"), "RoleBinding",
			List.of("roleRef/name", "subjects/0/name"));

	/** The cluster-scoped kinds that kustomize recognizes. */
	private static final Set<String> CLUSTER_SCOPED = Set.of("Namespace", "ClusterRole", "ClusterRoleBinding");

	private final Path directory;

	private final Map<String, Object> content;

	private final List<Map<String, Object>> objects;

	/** Fields that hold the namespace, in addition to those that kustomize recognizes. */
	private final List<Map<String, Object>> namespaceFields;

	private Kustomization(Path directory, List<Map<String, Object>> objects,
			List<Map<String, Object>> namespaceFields) {
		this.directory = directory;
		this.namespaceFields = namespaceFields;
		this.content = YamlDocuments.read(directory.resolve("kustomization.yaml")).get(0);
		this.objects = objects;
		for (String name : this.content.keySet()) {
			if (!KNOWN.contains(name)) {
				throw new IllegalArgumentException("Unknown field '" + name + "' in the kustomization of " + directory);
			}
		}
	}

	/**
	 * Render the same objects as {@code kubectl kustomize}.
	 * @param directory a directory with a {@code kustomization.yaml}
	 * @return the rendered objects
	 */
	static List<Map<String, Object>> render(Path directory) {
		return render(directory, new ArrayList<>());
	}

	private static List<Map<String, Object>> render(Path directory, List<Map<String, Object>> namespaceFields) {
		Kustomization kustomization = new Kustomization(directory, new ArrayList<>(), namespaceFields);
		kustomization.render("Kustomization");
		return kustomization.objects;
	}

	private void render(String kind) {
		if (!kind.equals(this.content.get("kind"))) {
			throw new IllegalArgumentException(this.directory + " is not a " + kind);
		}
		for (Object resource : list("resources")) {
			Path path = this.directory.resolve((String) resource).normalize();
			this.objects
				.addAll(Files.isDirectory(path) ? render(path, this.namespaceFields) : YamlDocuments.read(path));
		}
		for (Object component : list("components")) {
			Path path = this.directory.resolve((String) component).normalize();
			new Kustomization(path, this.objects, this.namespaceFields).render("Component");
		}
		for (Object configuration : list("configurations")) {
			Map<String, Object> fields = YamlDocuments.read(this.directory.resolve((String) configuration)).get(0);
			if (!fields.keySet().equals(Set.of("namespace"))) {
				throw new IllegalArgumentException("Unknown configuration " + fields);
			}
			YamlDocuments.asList(fields.get("namespace"))
				.forEach((field) -> this.namespaceFields.add(YamlDocuments.asMap(field)));
		}
		list("patches").forEach((patch) -> patch(YamlDocuments.asMap(patch)));
		if (this.content.get("namespace") instanceof String namespace) {
			this.objects.forEach((object) -> moveTo(namespace, object));
		}
		list("replicas").forEach((replicas) -> resize(YamlDocuments.asMap(replicas)));
		if (this.content.get("nameSuffix") instanceof String suffix) {
			this.objects.forEach((object) -> rename(object, suffix));
		}
		list("labels").forEach((labels) -> label(YamlDocuments.asMap(labels)));
		list("images").forEach((image) -> tag(YamlDocuments.asMap(image)));
		for (Object transformer : list("transformers")) {
			for (Map<String, Object> document : YamlDocuments.read(this.directory.resolve((String) transformer))) {
				if (!"PatchTransformer".equals(document.get("kind"))) {
					throw new IllegalArgumentException("Unknown transformer " + document);
				}
				patch(document);
			}
		}
	}

	private void patch(Map<String, Object> patch) {
		if (patch.get("path") instanceof String path) {
			YamlDocuments.read(this.directory.resolve(path)).forEach((content) -> patch(patch, content));
		}
		else {
			patch(patch, YamlDocuments.parseOne((String) patch.get("patch")));
		}
	}

	private void patch(Map<String, Object> patch, Object content) {
		if (content instanceof List) {
			Map<String, Object> target = YamlDocuments.asMap(patch.get("target"));
			this.objects.stream()
				.filter((object) -> selects(target, object))
				.forEach((object) -> JsonPatch.apply(object, YamlDocuments.asList(content)));
			return;
		}
		Map<String, Object> merge = YamlDocuments.asMap(content);
		if (patch.containsKey("target")) {
			// The target replaces the name in the patch
			metadata(merge).remove("name");
			this.objects.stream()
				.filter((object) -> selects(YamlDocuments.asMap(patch.get("target")), object))
				.forEach((object) -> StrategicMerge.merge(object, merge));
			return;
		}
		Map<String, Object> target = this.objects.stream()
			.filter((object) -> id(object).equals(id(merge)))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("There is no " + id(merge) + " to patch"));
		if (StrategicMerge.deletes(merge)) {
			this.objects.removeIf((object) -> id(object).equals(id(merge)));
		}
		else {
			StrategicMerge.merge(target, merge);
		}
	}

	private static boolean selects(Map<String, Object> target, Map<String, Object> object) {
		String apiVersion = (String) object.get("apiVersion");
		String group = apiVersion.contains("/") ? apiVersion.substring(0, apiVersion.indexOf('/')) : "";
		return target.entrySet().stream().allMatch((entry) -> switch (entry.getKey()) {
			case "group" -> entry.getValue().equals(group);
			case "kind" -> entry.getValue().equals(object.get("kind"));
			case "name" -> ((String) metadata(object).get("name")).matches((String) entry.getValue());
			default -> throw new IllegalArgumentException("Unknown field of a target: " + entry.getKey());
		});
	}

	private void moveTo(String namespace, Map<String, Object> object) {
		if (!CLUSTER_SCOPED.contains((String) object.get("kind"))) {
			metadata(object).put("namespace", namespace);
		}
		if ("RoleBinding".equals(object.get("kind"))) {
			YamlDocuments.asList(object.get("subjects"))
				.forEach((subject) -> YamlDocuments.asMap(subject).put("namespace", namespace));
		}
		for (Map<String, Object> field : this.namespaceFields) {
			if (field.get("kind").equals(object.get("kind"))) {
				String path = ((String) field.get("path")).replace("\\/", "~1");
				path = path.startsWith("/") ? path : "/" + path;
				JsonPatch.apply(object, List.of(Map.of("op", "replace", "path", path, "value", namespace)));
			}
		}
	}

	private static void rename(Map<String, Object> object, String suffix) {
		Stream.concat(Stream.of("metadata/name"), REFERENCES.getOrDefault(object.get("kind"), List.of()).stream())
			.forEach((path) -> JsonPatch.apply(object, List
				.of(Map.of("op", "replace", "path", "/" + path, "value", JsonPatch.get(object, path) + suffix))));
		for (Object item : YamlDocuments.asList(object.getOrDefault("rules", List.of()))) {
			// Kustomize knows this reference for ConfigMaps, but not for StatefulSets
			Map<String, Object> rule = YamlDocuments.asMap(item);
			if (List.of("configmaps").equals(rule.get("resources"))) {
				YamlDocuments.asList(rule.get("resourceNames")).replaceAll((name) -> name + suffix);
			}
		}
	}

	/**
	 * Supports only a new value for a label that all objects and selectors have.
	 */
	private void label(Map<String, Object> labels) {
		if (!Boolean.TRUE.equals(labels.get("includeSelectors"))) {
			throw new IllegalArgumentException("Labels have to include selectors: " + labels);
		}
		YamlDocuments.asMap(labels.get("pairs")).forEach((name, value) -> replace(this.objects, name, value));
	}

	private static void replace(Object node, String name, Object value) {
		if (node instanceof Map) {
			YamlDocuments.asMap(node).replace(name, value);
			YamlDocuments.asMap(node).values().forEach((child) -> replace(child, name, value));
		}
		else if (node instanceof List<?> list) {
			list.forEach((child) -> replace(child, name, value));
		}
	}

	private void resize(Map<String, Object> replicas) {
		this.objects.stream()
			.filter((object) -> "StatefulSet".equals(object.get("kind")))
			.filter((object) -> metadata(object).get("name").equals(replicas.get("name")))
			.forEach((object) -> YamlDocuments.asMap(object.get("spec")).put("replicas", replicas.get("count")));
	}

	private void tag(Map<String, Object> image) {
		for (Map<String, Object> object : this.objects) {
			if ("StatefulSet".equals(object.get("kind"))) {
				Map<String, Object> template = YamlDocuments
					.asMap(YamlDocuments.asMap(object.get("spec")).get("template"));
				for (Object item : YamlDocuments.asList(YamlDocuments.asMap(template.get("spec")).get("containers"))) {
					Map<String, Object> container = YamlDocuments.asMap(item);
					if (image.get("name").equals(container.get("image"))) {
						Object name = image.getOrDefault("newName", image.get("name"));
						container.put("image", name + ":" + Objects.requireNonNull(image.get("newTag")));
					}
				}
			}
		}
	}

	private List<Object> list(String name) {
		Object value = this.content.get(name);
		return (value != null) ? YamlDocuments.asList(value) : List.of();
	}

	private static String id(Map<String, Object> object) {
		return object.get("apiVersion") + " " + object.get("kind") + " " + metadata(object).get("name");
	}

	private static Map<String, Object> metadata(Map<String, Object> object) {
		return YamlDocuments.asMap(object.get("metadata"));
	}

}
