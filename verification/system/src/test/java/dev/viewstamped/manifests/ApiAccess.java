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

	private static final Set<String> ROLLOUT = Set.of(permission("create", "", "pods/eviction", ""));

	private ApiAccess() {
	}

	static String permission(String verb, String group, String resource, String name) {
		String object = group.isEmpty() ? resource : resource + "." + group;
		return verb + " on " + object + (name.isEmpty() ? "" : " " + name);
	}

	/**
	 * Return the permissions that pods need when all components are enabled.
	 */
	static Set<String> all() {
		Set<String> all = new TreeSet<>(always(SET, MARKER));
		all.addAll(ROLLOUT);
		all.add(scale(SET));
		return all;
	}

	/**
	 * Return the permissions that the pods of an overlay need.
	 */
	static Set<String> needed(Manifests manifests) {
		String set = manifests.statefulSet().getMetadata().getName();
		Set<String> needed = new TreeSet<>();
		if (manifests.usesApi()) {
			needed.addAll(always(set, manifests.marker()));
		}
		if (manifests.statefulSet().getSpec().getUpdateStrategy().getType().equals("OnDelete")) {
			needed.addAll(ROLLOUT);
		}
		if (!manifests.all(ValidatingAdmissionPolicy.class).isEmpty()) {
			needed.add(scale(set));
		}
		return needed;
	}

	private static Set<String> always(String set, String marker) {
		return Set.of(permission("get", "apps", "statefulsets", set), permission("list", "", "pods", ""),
				permission("get", "", "configmaps", marker), permission("update", "", "configmaps", marker));
	}

	private static String scale(String set) {
		return permission("patch", "apps", "statefulsets/scale", set);
	}

}
