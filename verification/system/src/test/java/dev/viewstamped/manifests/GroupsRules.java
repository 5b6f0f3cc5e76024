package dev.viewstamped.manifests;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;

/**
 * Checks how several groups in one namespace fit together.
 *
 * @param groups the view of each group, in the order of the overlay
 */
record GroupsRules(List<Manifests> groups) {

	private static final Set<String> SHARED_KINDS = Set.of("NetworkPolicy", "ValidatingAdmissionPolicy",
			"ValidatingAdmissionPolicyBinding", "PodMonitor", "PrometheusRule");

	static boolean isShared(HasMetadata object) {
		return SHARED_KINDS.contains(object.getKind())
				|| (object instanceof Service service && !"None".equals(service.getSpec().getClusterIP()));
	}

	void check() {
		Manifests first = this.groups.get(0);
		for (int number = 0; number < this.groups.size(); number++) {
			Manifests group = this.groups.get(number);
			String expected = (number > 0) ? String.valueOf(number) : "";
			group.require(group.value("VR_GROUPS_NUMBER").equals(expected),
					"VR_GROUPS_NUMBER: has to be '" + expected + "' in " + nameOf(group));
			group.require(group.value("VR_GROUPS_FIRST").equals((number > 0) ? first.value("VR_MEMBERS") : ""),
					"VR_GROUPS_FIRST: has to list group 0 in every other group");
			group.require(group.value("VR_STORAGE_MODE").equals("durable"), nameOf(group) + ": is not durable");
			group.require(group.container().getImage().equals(first.container().getImage()),
					nameOf(group) + ": has another image");
			Stream
				.of("VR_GROUP", "VR_TRANSPORT_SECRET", "VR_TRANSPORT_ACCEPTEDSECRET", "VR_TRANSPORT_SSLBUNDLE",
						"SERVER_SSL_BUNDLE", "VR_RESTORE_FROM")
				.forEach((name) -> group.require(group.variable(name).equals(first.variable(name)),
						name + ": differs between the groups"));
			selectors(group);
			monitors(group);
		}
	}

	private void selectors(Manifests group) {
		List<Map<String, String>> selectors = new ArrayList<>();
		selectors.add(group.statefulSet().getSpec().getSelector().getMatchLabels());
		group.all(PodDisruptionBudget.class)
			.forEach((budget) -> selectors.add(budget.getSpec().getSelector().getMatchLabels()));
		group.find(Service.class, group.statefulSet().getSpec().getServiceName())
			.ifPresent((service) -> selectors.add(service.getSpec().getSelector()));
		group.pod()
			.getTopologySpreadConstraints()
			.forEach((spread) -> selectors.add(spread.getLabelSelector().getMatchLabels()));
		this.groups.stream()
			.filter((other) -> other != group)
			.forEach((other) -> group.require(selectors.stream().noneMatch(other::selectsPods),
					nameOf(group) + ": selects the pods of " + nameOf(other)));
	}

	private void monitors(Manifests group) {
		for (GenericKubernetesResource monitor : group.all(GenericKubernetesResource.class)) {
			if (monitor.getKind().equals("PodMonitor")) {
				group.require(group.selectsPods(monitor.get("spec", "selector", "matchLabels")),
						"PodMonitor: does not select the pods of " + nameOf(group));
				group.require(Manifests.NAME.equals(monitor.get("spec", "jobLabel")),
						"PodMonitor: the alerts would take all groups for one");
			}
		}
	}

	private static String nameOf(Manifests group) {
		return group.statefulSet().getMetadata().getName();
	}

}
