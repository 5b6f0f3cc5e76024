package dev.viewstamped.manifests;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that the checks detect mistakes injected into a copy of {@code k8s/}.
 */
@Tag("slow")
@Tag("thorough")
class PlantedMistakesTests {

	@TempDir
	Path scratch;

	@ParameterizedTest(name = "{4}")
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					production | base/statefulset.yaml | podManagementPolicy: Parallel | podManagmentPolicy: Parallel | unknown field or wrong type: spec.podManagmentPolicy
					production | base/statefulset.yaml | mountPath: /tmp | mountpath: /tmp | unknown field or wrong type: spec.template.spec.containers[0].volumeMounts[0].mountpath
					production | base/statefulset.yaml | failureThreshold: 90 | failureThreshold: many | StatefulSet vr: wrong type
					production | components/strict-scale/admission-policy.yaml | failurePolicy: Fail | onFailure: Fail | unknown field or wrong type: spec.onFailure
					dev | base/statefulset.yaml | mountPath: /etc/vr/settings | mountPath: /etc/settings | does not read the users from a Secret
					production | base/pdb.yaml | apiVersion: policy/v1 | apiVersion: policy/v2 | unknown kind in policy/v2
					production-with-all | components/monitoring/podmonitor.yaml | interval: 15s | every: 15s | unknown field or wrong type: spec.podMetricsEndpoints[].every
					production | base/service.yaml | app.kubernetes.io/name: vr | app.kubernetes.io/name: config | Service vr: the selector does not select the pods
					production | base/pdb.yaml | app.kubernetes.io/name: vr | app.kubernetes.io/name: config | PodDisruptionBudget: the selector does not select the pods
					production | base/networkpolicy.yaml | app.kubernetes.io/name: vr | app.kubernetes.io/name: config | NetworkPolicy vr: does not select the pods
					minimal | base/service-headless.yaml | publishNotReadyAddresses: true | publishNotReadyAddresses: false | pods that are not ready cannot be found
					minimal | base/statefulset.yaml | serviceName: vr-peers | serviceName: peers | serviceName 'peers' is not the name of a Service
					minimal | base/service.yaml | targetPort: http | targetPort: web | Service vr: the pods have no port 'web'
					minimal | base/statefulset.yaml | port: management | port: admin | the pods have no port 'admin'
					dev | base/rbac.yaml | verbs: [get] | verbs: [list] | does not grant get on statefulsets.apps vr
					dev | base/rbac.yaml | verbs: [get, update] | verbs: [get] | does not grant update on configmaps
					dev | components/managed-rollout/rbac.yaml | verbs: [create] | verbs: [get] | does not grant create on pods/eviction
					production | components/strict-scale/rbac.yaml | resources: [statefulsets/scale] | resources: [statefulsets] | does not grant patch on statefulsets/scale.apps vr
					dev | base/rbac.yaml | verbs: [get] | verbs: [get, patch] | grants an unused permission: patch on statefulsets.apps vr
					dev | components/managed-rollout/rbac.yaml | kind: Role\\n  name: vr-rollout | kind: Role\\n  name: another | there is no Role another
					dev | base/statefulset.yaml | serviceAccountName: vr | serviceAccountName: default | the subject is not the ServiceAccount of the pods
					dev | base/statefulset.yaml | /actuator/health/liveness | /actuator/health | livenessProbe: the path has to be
					dev | base/statefulset.yaml | /actuator/health/readiness | /actuator/health/liveness | readinessProbe: the path has to be
					production | base/statefulset.yaml | value: 120s | value: 140s | terminationGracePeriodSeconds is 180, but a stop may take 195 seconds
					dev | base/statefulset.yaml | podManagementPolicy: Parallel | podManagementPolicy: OrderedReady | podManagementPolicy has to be Parallel
					dev | base/statefulset.yaml | vr-1.vr-peers:8080 | vr-1.peers:8080 | VR_MEMBERS: has to be
					dev | base/statefulset.yaml | name: VR_MEMBERS | name: VR_MEMBER | VR_MEMBER: there is no such property
					production-with-all | components/tls/statefulset.yaml | name: MANAGEMENT_SERVER_SSL_ENABLED | name: SERVER_SSL_ENABLED | the probes need https
					production-with-all | components/tls/statefulset.yaml | VR_TRANSPORT_SSLBUNDLE | VR_TRANSPORT_SSL_BUNDLE | VR_TRANSPORT_SSL_BUNDLE: there is no such property
					dev | overlays/dev/kustomization.yaml | count: 3 | count: 4 | replicas has to be an odd number
					production | components/strict-scale/namespace.yaml | path: /metadata/name | path: metadata/name | there is no policy vr
					production | components/strict-scale/namespace.yaml | kind: ValidatingAdmissionPolicy\\n | kind: AnotherPolicy\\n | a group in another namespace would use the same name
					production | base/statefulset.yaml | nodeTaintsPolicy: Honor | nodeTaintsPolicy: Ignore | its pod cannot be scheduled on the others
					dev | overlays/dev/statefulset.yaml | -Xmx256m | -Xmx358m | leaves the JVM too little
					production | base/statefulset.yaml | -Dsun.net.inetaddr.ttl=2 | -Dsun.net.inetaddr=2 | is not found for 30 seconds
					production | components/pvc/statefulset.yaml | mountPath: /var/lib/vr | mountPath: /data | '/var/lib/vr/data' is not on a claimed volume
					witness | components/pvc/statefulset.yaml | whenScaled: Retain | whenScaled: Delete | Kubernetes may delete its claims
					dev | base/bootstrap-configmap.yaml | kind: ConfigMap | kind: ConfigMap\\ndata: { state: NEW } | each apply would overwrite
					dev | base/networkpolicy.yaml | port: 53 | port: 54 | no egress to DNS
					witness | overlays/witness/replicas.yaml | app.kubernetes.io/component: replica | app.kubernetes.io/component: witness | Service vr: sends callers to the witness
					witness | overlays/witness/zones.yaml | topologyKey: topology.kubernetes.io/zone | topologyKey: kubernetes.io/hostname | two members may share a zone
					witness | overlays/witness/kustomization.yaml | minAvailable: 2 | minAvailable: 1 | minAvailable has to be 2
					witness | overlays/witness/witness.yaml | value: "2" | value: "0" | VR_MEMBERID: has to be 2
					witness | overlays/witness/witness.yaml | type: OnDelete | type: RollingUpdate | while the primary evicts another pod
					witness-with-all | components/tls/kustomization.yaml | kind: StatefulSet | kind: StatefulSet\\n    name: vr | differs between the witness and the full members
					groups | base/statefulset.yaml | app.kubernetes.io/part-of: vr | app.kubernetes.io/part-of: bank | Service vr: the selector does not select the pods
					groups | overlays/groups/group-2/kustomization.yaml | value: "2" | value: "1" | VR_GROUPS_NUMBER: has to be '2' in vr-g2
					groups | overlays/groups/group-2/kustomization.yaml | value: vr-cluster-g2 | value: vr-cluster-g1 | does not grant update on configmaps vr-cluster-g1
					groups | overlays/groups/further/kustomization.yaml | vr-2.vr-peers | vr-2.peers | VR_GROUPS_FIRST: has to list group 0
					groups | base/pdb.yaml | matchLabels:\\n      app.kubernetes.io/name | matchLabels:\\n      app.kubernetes.io/part-of | vr: selects the pods of vr-g1
					groups | components/strict-scale/admission-policy.yaml | (-g[0-9]+)? | () | does not match every change to the size of vr-g1
					groups-with-all | overlays/groups/kustomization.yaml | jobLabel, value: app.kubernetes.io/name | jobLabel, value: job | the alerts would take all groups for one
					minimal | overlays/minimal/statefulset.yaml | automountServiceAccountToken: false | automountServiceAccountToken: true | do not use the API server
					""")
	void injectedMistakeIsDetected(String overlay, String file, String before, String after, String problem) {
		Path directory = Overlays.copyOf(overlay, this.scratch);
		Overlays.edit(this.scratch.resolve("k8s").resolve(file), lines(before), lines(after));
		assertThat(Manifests.problemsOf(directory)).anySatisfy((found) -> assertThat(found).contains(problem));
	}

	private static String lines(String text) {
		return text.replace("\\n", "\n");
	}

}
