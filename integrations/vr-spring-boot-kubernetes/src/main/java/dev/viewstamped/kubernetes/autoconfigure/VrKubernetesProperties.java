package dev.viewstamped.kubernetes.autoconfigure;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the Kubernetes integration.
 *
 * @param enabled Whether replicas that run in a StatefulSet use the Kubernetes API to
 * match the group's membership to the size of the StatefulSet and to replace outdated
 * pods one at a time.
 * @param namespace Namespace of the StatefulSet or Deployment. Defaults to the namespace
 * of the pod.
 * @param bootstrapMarker Name of the ConfigMap that records that the group has been
 * bootstrapped. Defaults to 'vr-cluster', followed by a hyphen and 'vr.groups.number' in
 * any group but the first. With 'vr.discovery.dns' there is no default, and the
 * Kubernetes API is used only if this is set.
 */
@ConfigurationProperties("vr.kubernetes")
public record VrKubernetesProperties(@DefaultValue("true") boolean enabled, @Nullable String namespace,
		@Nullable String bootstrapMarker) {

}
