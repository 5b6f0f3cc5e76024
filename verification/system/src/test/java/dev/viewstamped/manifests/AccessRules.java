package dev.viewstamped.manifests;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicySpec;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.Subject;

/**
 * Checks the access rules: the pods must have exactly the permissions that the
 * {@code kubernetes} package needs.
 */
final class AccessRules {

	private static final Set<String> CLUSTER_SCOPED = Set.of("Namespace", "ValidatingAdmissionPolicy",
			"ValidatingAdmissionPolicyBinding");

	private static final Pattern NAME_CONDITION = Pattern.compile("request\\.name\\.matches\\('(.+?)'\\)");

	private final Manifests manifests;

	AccessRules(Manifests manifests) {
		this.manifests = manifests;
	}

	void check() {
		namespaces();
		permissions();
		serviceAccount();
		marker();
		this.manifests.all(ValidatingAdmissionPolicyBinding.class).forEach(this::binding);
		this.manifests.all(ValidatingAdmissionPolicy.class).forEach(this::policy);
	}

	private void namespaces() {
		String namespace = namespace();
		require(namespace != null, "StatefulSet: has no namespace");
		for (HasMetadata object : this.manifests.objects()) {
			String own = object.getMetadata().getNamespace();
			boolean fits = CLUSTER_SCOPED.contains(object.getKind()) ? own == null : namespace.equals(own);
			String name = object.getMetadata().getName();
			require(fits, object.getKind() + " " + name + ": its namespace is " + own);
			require(own != null || namespace.equals(name),
					object.getKind() + " " + name + ": a group in another namespace would use the same name");
		}
	}

	private void permissions() {
		Set<String> granted = new TreeSet<>();
		for (RoleBinding binding : this.manifests.all(RoleBinding.class)) {
			String name = "RoleBinding " + binding.getMetadata().getName();
			for (Subject subject : binding.getSubjects()) {
				require(subject.getKind().equals("ServiceAccount")
						&& subject.getName().equals(this.manifests.pod().getServiceAccountName())
						&& namespace().equals(subject.getNamespace()),
						name + ": the subject is not the ServiceAccount of the pods");
			}
			require(binding.getRoleRef().getKind().equals("Role"), name + ": does not refer to a Role");
			this.manifests.find(Role.class, binding.getRoleRef().getName())
				.ifPresentOrElse((role) -> role.getRules().forEach((rule) -> granted.addAll(permissions(rule))),
						() -> require(false, name + ": there is no Role " + binding.getRoleRef().getName()));
		}
		Set<String> needed = new TreeSet<>(ApiAccess.needed(this.manifests));
		needed.stream()
			.filter((permission) -> !granted.contains(permission))
			.forEach((permission) -> require(false, "Role: does not grant " + permission));
		granted.stream()
			.filter((permission) -> !needed.contains(permission))
			.forEach((permission) -> require(false, "Role: grants an unused permission: " + permission));
	}

	static Set<String> permissions(PolicyRule rule) {
		Set<String> permissions = new TreeSet<>();
		List<String> names = rule.getResourceNames().isEmpty() ? List.of("") : rule.getResourceNames();
		for (String group : rule.getApiGroups()) {
			for (String resource : rule.getResources()) {
				for (String name : names) {
					rule.getVerbs()
						.forEach((verb) -> permissions.add(ApiAccess.permission(verb, group, resource, name)));
				}
			}
		}
		return permissions;
	}

	private void serviceAccount() {
		String name = this.manifests.pod().getServiceAccountName();
		require(this.manifests.find(ServiceAccount.class, name).isPresent(),
				"StatefulSet: there is no ServiceAccount " + name);
		boolean mounted = !Boolean.FALSE.equals(this.manifests.pod().getAutomountServiceAccountToken());
		require(mounted == this.manifests.usesApi(), "StatefulSet: automountServiceAccountToken is " + mounted
				+ ", but the pods " + (mounted ? "do not use the API server" : "use the API server"));
	}

	private void marker() {
		if (this.manifests.usesApi()) {
			this.manifests.find(ConfigMap.class, this.manifests.marker())
				.ifPresentOrElse(
						(marker) -> require(marker.getData().isEmpty(),
								"ConfigMap " + this.manifests.marker()
										+ ": each apply would overwrite the value that the members wrote"),
						() -> require(false, "ConfigMap " + this.manifests.marker() + ": missing"));
		}
	}

	private void binding(ValidatingAdmissionPolicyBinding binding) {
		require(this.manifests.find(ValidatingAdmissionPolicy.class, binding.getSpec().getPolicyName()).isPresent(),
				"ValidatingAdmissionPolicyBinding: there is no policy " + binding.getSpec().getPolicyName());
		require(binding.getSpec().getValidationActions().equals(List.of("Deny")),
				"ValidatingAdmissionPolicyBinding: does not deny");
		require(namespace().equals(binding.getSpec()
			.getMatchResources()
			.getNamespaceSelector()
			.getMatchLabels()
			.get("kubernetes.io/metadata.name")),
				"ValidatingAdmissionPolicyBinding: does not select the namespace " + namespace());
	}

	private void policy(ValidatingAdmissionPolicy policy) {
		ValidatingAdmissionPolicySpec spec = policy.getSpec();
		require("Fail".equals(spec.getFailurePolicy()),
				"ValidatingAdmissionPolicy: admits requests that it cannot check");
		String name = this.manifests.statefulSet().getMetadata().getName();
		boolean named = spec.getMatchConditions().stream().allMatch((condition) -> {
			Matcher matcher = NAME_CONDITION.matcher(condition.getExpression());
			return matcher.lookingAt() && name.matches(matcher.group(1));
		});
		spec.getMatchConstraints().getResourceRules().forEach((rule) -> {
			require(Set.copyOf(rule.getResources()).equals(Set.of("statefulsets", "statefulsets/scale")) && named
					&& rule.getResourceNames().isEmpty() && rule.getOperations().equals(List.of("UPDATE")),
					"ValidatingAdmissionPolicy: does not match every change to the size of " + name);
		});
		String user = "'system:serviceaccount:' + request.namespace + ':' + request.name";
		require(name.equals(this.manifests.pod().getServiceAccountName())
				&& spec.getValidations().stream().anyMatch((validation) -> validation.getExpression().contains(user)),
				"ValidatingAdmissionPolicy: no account is allowed to shrink the StatefulSet");
	}

	private String namespace() {
		return this.manifests.statefulSet().getMetadata().getNamespace();
	}

	private void require(boolean condition, String problem) {
		this.manifests.require(condition, problem);
	}

}
