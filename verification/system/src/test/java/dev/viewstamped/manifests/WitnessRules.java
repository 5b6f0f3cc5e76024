package dev.viewstamped.manifests;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;

/**
 * Checks how the StatefulSet of a witness fits that of the full members.
 *
 * @param replicas the view of the full members
 * @param witness the view of the witness
 */
record WitnessRules(Manifests replicas, Manifests witness) {

	private static final String ZONE = "topology.kubernetes.io/zone";

	void check() {
		settings();
		selectors();
		zones(this.replicas);
		zones(this.witness);
		privileges();
	}

	private void settings() {
		require(this.witness.value("VR_MODE").equals("witness"), "VR_MODE: the witness would be a full member");
		require(this.witness.value("VR_WITNESS_KEEP").equals("state")
				&& this.witness.value("VR_STORAGE_MODE").equals("durable"),
				"Witness: does not keep the state on a volume");
		String memberId = String.valueOf(this.replicas.statefulSet().getSpec().getReplicas());
		require(this.witness.value("VR_MEMBERID").equals(memberId), "VR_MEMBERID: has to be " + memberId);
		require(this.witness.statefulSet().getSpec().getUpdateStrategy().getType().equals("OnDelete"),
				"Witness: an update would stop it while the primary evicts another pod");
		Stream
			.of("VR_GROUP", "VR_TRANSPORT_SECRET", "VR_TRANSPORT_ACCEPTEDSECRET", "VR_TRANSPORT_SSLBUNDLE",
					"SERVER_SSL_BUNDLE", "VR_RESTORE_FROM")
			.forEach((name) -> require(this.witness.variable(name).equals(this.replicas.variable(name)),
					name + ": differs between the witness and the full members"));
	}

	private void selectors() {
		require(!this.witness.selectsPods(this.replicas.statefulSet().getSpec().getSelector().getMatchLabels())
				&& !this.replicas.selectsPods(this.witness.statefulSet().getSpec().getSelector().getMatchLabels()),
				"StatefulSet: selects the pods of the other StatefulSet");
		for (Service service : this.witness.all(Service.class)) {
			require("None".equals(service.getSpec().getClusterIP())
					|| !this.witness.selectsPods(service.getSpec().getSelector()),
					"Service " + service.getMetadata().getName() + ": sends callers to the witness");
		}
		for (NetworkPolicy policy : this.witness.all(NetworkPolicy.class)) {
			String name = policy.getMetadata().getName();
			boolean selected = this.witness.selectsPods(policy.getSpec().getPodSelector().getMatchLabels());
			require(selected != name.equals("vr-api-server"),
					"NetworkPolicy " + name + ": " + (selected ? "selects" : "does not select") + " the witness");
		}
	}

	private void zones(Manifests set) {
		Affinity affinity = set.pod().getAffinity();
		require(affinity.getPodAntiAffinity()
			.getRequiredDuringSchedulingIgnoredDuringExecution()
			.stream()
			.anyMatch((term) -> ZONE.equals(term.getTopologyKey())
					&& selectsAll(term.getLabelSelector().getMatchLabels())),
				"StatefulSet: two members may share a zone");
		require(affinity.getNodeAffinity()
			.getRequiredDuringSchedulingIgnoredDuringExecution()
			.getNodeSelectorTerms()
			.stream()
			.allMatch((term) -> term.getMatchExpressions()
				.stream()
				.anyMatch((label) -> ZONE.equals(label.getKey())
						&& List.of("Exists", "In").contains(label.getOperator()))),
				"StatefulSet: a member may run on a node without a zone");
	}

	private boolean selectsAll(Map<String, String> selector) {
		return this.replicas.selectsPods(selector) && this.witness.selectsPods(selector);
	}

	private void privileges() {
		require(!this.witness.usesApi() && Boolean.FALSE.equals(this.witness.pod().getAutomountServiceAccountToken()),
				"Witness: has access to the API server");
		this.witness.pod()
			.getVolumes()
			.stream()
			.map(Volume::getSecret)
			.filter(Objects::nonNull)
			.filter((secret) -> secret.getSecretName().equals("vr-settings"))
			.forEach((secret) -> require(
					!secret.getItems().isEmpty() && secret.getItems()
						.stream()
						.map(KeyToPath::getKey)
						.allMatch((key) -> key.startsWith("config.security.users.")),
					"Witness: gets the secrets of the application"));
	}

	private void require(boolean condition, String problem) {
		this.witness.require(condition, problem);
	}

}
