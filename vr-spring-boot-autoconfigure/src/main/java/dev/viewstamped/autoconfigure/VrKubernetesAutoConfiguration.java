package dev.viewstamped.autoconfigure;

import java.time.Duration;
import java.util.Objects;

import dev.viewstamped.internal.feature.kubernetes.BootstrapMarker;
import dev.viewstamped.internal.feature.kubernetes.ClusterReconciliation;
import dev.viewstamped.internal.feature.kubernetes.HealthThresholds;
import dev.viewstamped.internal.feature.kubernetes.KubernetesCluster;
import dev.viewstamped.internal.feature.kubernetes.PodAddresses;
import dev.viewstamped.internal.feature.kubernetes.PodDeparture;
import dev.viewstamped.internal.io.runtime.Departure;
import dev.viewstamped.internal.io.runtime.ReplicaRuntime;
import dev.viewstamped.internal.io.runtime.VrNode;
import dev.viewstamped.internal.spring.config.OnStatefulSetCondition;
import dev.viewstamped.internal.spring.config.StatefulSetPod;
import dev.viewstamped.internal.thread.GroupThreads;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnCloudPlatform;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for replicas in the pods of a
 * Kubernetes StatefulSet: the group follows the size of the set, outdated pods are
 * replaced one at a time, and a ConfigMap remembers that the group was formed.
 */
@AutoConfiguration(after = VrReplicaAutoConfiguration.class)
@ConditionalOnClass(KubernetesClient.class)
@ConditionalOnCloudPlatform(CloudPlatform.KUBERNETES)
@ConditionalOnBooleanProperty(name = "vr.kubernetes.enabled", matchIfMissing = true)
@ConditionalOnBean(ReplicaRuntime.class)
@Conditional(OnStatefulSetCondition.class)
@EnableConfigurationProperties(VrKubernetesProperties.class)
public final class VrKubernetesAutoConfiguration {

	private static final Duration ROUND_INTERVAL = Duration.ofSeconds(1);

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private static final int REQUEST_TIMEOUT_MILLIS = 5000;

	private static final int REQUEST_RETRIES = 2;

	@Bean
	@ConditionalOnMissingBean
	KubernetesClient vrKubernetesClient() {
		Config found = Config.autoConfigure(null);
		Config config = new ConfigBuilder(found).withConnectionTimeout(REQUEST_TIMEOUT_MILLIS)
			.withRequestTimeout(REQUEST_TIMEOUT_MILLIS)
			.withRequestRetryBackoffLimit(REQUEST_RETRIES)
			.build();
		return new KubernetesClientBuilder().withConfig(config).build();
	}

	@Bean
	KubernetesCluster vrKubernetesCluster(KubernetesClient client, VrKubernetesProperties properties,
			Environment environment) {
		return new KubernetesCluster(client, namespace(client, properties, environment), addresses(environment).set(),
				properties.bootstrapMarker());
	}

	@Bean
	BootstrapMarker vrBootstrapMarker(KubernetesCluster cluster, VrKubernetesProperties properties) {
		return new BootstrapMarker(cluster, "ConfigMap '" + properties.bootstrapMarker() + "'");
	}

	@Bean
	ClusterReconciliation vrClusterReconciliation(VrNode node, KubernetesCluster cluster, BootstrapMarker marker,
			VrProperties properties, Environment environment) {
		HealthThresholds tolerance = new HealthThresholds(properties.timing().viewChangeTimeout().toNanos(),
				properties.pipeline().maxRequests(), PATIENCE.toNanos());
		return new ClusterReconciliation(node, cluster, marker, addresses(environment), tolerance, System::nanoTime);
	}

	@Bean
	PeriodicTask vrReconciliationTask(ClusterReconciliation reconciliation, GroupThreads threads) {
		return new PeriodicTask("kubernetes", SmartLifecycle.DEFAULT_PHASE, ROUND_INTERVAL, () -> {
			reconciliation.round();
			return true;
		}, threads);
	}

	@Bean
	@ConditionalOnMissingBean
	Departure vrPodDeparture(KubernetesCluster cluster, Environment environment) {
		return new PodDeparture(cluster, pod(environment).name(), System::nanoTime);
	}

	private static StatefulSetPod pod(Environment environment) {
		return Objects.requireNonNull(StatefulSetPod.find(environment), "Not running in a pod of a StatefulSet");
	}

	private static PodAddresses addresses(Environment environment) {
		return Objects.requireNonNull(pod(environment).addresses(), "Not running in a pod of a StatefulSet");
	}

	private static String namespace(KubernetesClient client, VrKubernetesProperties properties,
			Environment environment) {
		String namespace = properties.namespace();
		if (!StringUtils.hasText(namespace)) {
			namespace = environment.getProperty("POD_NAMESPACE");
		}
		if (!StringUtils.hasText(namespace)) {
			namespace = client.getNamespace();
		}
		return StringUtils.hasText(namespace) ? namespace : "default";
	}

}
