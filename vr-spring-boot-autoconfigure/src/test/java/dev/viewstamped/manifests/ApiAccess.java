package dev.viewstamped.manifests;

import java.util.Set;
import java.util.TreeSet;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;

/**
 * The permissions that the pods need on the API server.
 */
final class ApiAccess {

	/** The name of the ConfigMap that records that the group was bootstrapped. */
	static final String MARKER = "vr-cluster";

	private static final String SET = "vr";

	private static final Set<String> ALWAYS = Set.of(permission("get", "apps", "statefulsets", SET),
			permission("list", "", "pods", ""), permission("get", "", "configmaps", MARKER),
			permission("update", "", "configmaps", MARKER));

	private static final Set<String> ROLLOUT = Set.of(permission("create", "", "pods/eviction", ""));

	private static final Set<String> SCALE = Set.of(permission("patch", "apps", "statefulsets/scale", SET));

	private ApiAccess() {
	}

	static String permission(String verb, String group, String resource, String name) {
		String object = group.isEmpty() ? resource : resource + "." + group;
		return verb + " on " + object + (name.isEmpty() ? "" : " " + name);
	}

	/**
	 * Return the permissions that pods need when all components are enabled.
	 * @return the permissions
	 */
	static Set<String> all() {
		Set<String> all = new TreeSet<>(ALWAYS);
		all.addAll(ROLLOUT);
		all.addAll(SCALE);
		return all;
	}

	/**
	 * Return the permissions that the pods of an overlay need.
	 * @param manifests the overlay
	 * @return the permissions
	 */
	static Set<String> needed(Manifests manifests) {
		Set<String> needed = new TreeSet<>();
		if (manifests.usesApi()) {
			needed.addAll(ALWAYS);
		}
		if (manifests.statefulSet().getSpec().getUpdateStrategy().getType().equals("OnDelete")) {
			needed.addAll(ROLLOUT);
		}
		if (!manifests.all(ValidatingAdmissionPolicy.class).isEmpty()) {
			needed.addAll(SCALE);
		}
		return needed;
	}

}
