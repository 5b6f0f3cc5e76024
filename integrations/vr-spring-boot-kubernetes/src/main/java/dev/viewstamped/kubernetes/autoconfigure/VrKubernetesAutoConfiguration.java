package dev.viewstamped.kubernetes.autoconfigure;

import java.util.Objects;

import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.internal.feature.kubernetes.BootstrapMarker;
import dev.viewstamped.internal.feature.kubernetes.DeploymentPods;
import dev.viewstamped.internal.feature.kubernetes.KubernetesCluster;
import dev.viewstamped.internal.feature.kubernetes.KubernetesExtension;
import dev.viewstamped.internal.feature.kubernetes.PodDeparture;
import dev.viewstamped.internal.spi.GroupContext;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.boot.OnDeploymentCondition;
import dev.viewstamped.internal.spi.boot.OnFullReplicaCondition;
import dev.viewstamped.internal.spi.boot.StatefulSetPod;
import dev.viewstamped.internal.spi.platform.Departure;
import dev.viewstamped.internal.spi.platform.GroupControllers;
import dev.viewstamped.internal.spi.platform.PodAddresses;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnCloudPlatform;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for replicas that run in a
 * Kubernetes StatefulSet. The group's membership tracks the size of the StatefulSet,
 * outdated pods are replaced one at a time, and a ConfigMap records that the group has
 * been bootstrapped. A Deployment that names such a ConfigMap uses the API to learn which
 * of its pods exist.
 */
@AutoConfiguration(after = VrAutoConfiguration.class)
@ConditionalOnClass(KubernetesClient.class)
@ConditionalOnCloudPlatform(CloudPlatform.KUBERNETES)
@ConditionalOnBooleanProperty(name = "vr.kubernetes.enabled", matchIfMissing = true)
@ConditionalOnBean(GroupContext.class)
@Conditional({ OnFullReplicaCondition.class, VrKubernetesAutoConfiguration.OnWorkload.class })
@EnableConfigurationProperties(VrKubernetesProperties.class)
public final class VrKubernetesAutoConfiguration {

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
	@Conditional(OnStatefulSetCondition.class)
	KubernetesCluster vrKubernetesCluster(KubernetesClient client, VrKubernetesProperties properties, VrProperties vr,
			Environment environment) {
		return new KubernetesCluster(client, namespace(client.getNamespace(), properties, environment),
				addresses(environment).set(), markerName(properties, vr));
	}

	@Bean
	@Conditional(OnStatefulSetCondition.class)
	BootstrapMarker vrBootstrapMarker(KubernetesCluster cluster, VrKubernetesProperties properties, VrProperties vr) {
		return new BootstrapMarker(cluster, "ConfigMap '" + markerName(properties, vr) + "'");
	}

	private static String markerName(VrKubernetesProperties properties, VrProperties vr) {
		String configured = properties.bootstrapMarker();
		if (configured != null) {
			return configured;
		}
		return (vr.groups().number() == 0) ? "vr-cluster" : "vr-cluster-" + vr.groups().number();
	}

	@Bean
	@Conditional(OnStatefulSetCondition.class)
	GroupExtension.Factory vrKubernetesExtension(KubernetesCluster cluster, BootstrapMarker marker,
			Environment environment) {
		return (group) -> new KubernetesExtension(group, cluster, marker, addresses(environment));
	}

	@Bean
	GroupControllers vrKubernetesControllers(GroupContext group) {
		return group.extension(KubernetesExtension.class).orElseThrow().controllers();
	}

	@Bean
	@Conditional(OnStatefulSetCondition.class)
	Departure vrPodDeparture(KubernetesCluster cluster, Environment environment) {
		return new PodDeparture(cluster, pod(environment).name(), System::nanoTime);
	}

	@Bean
	@Conditional(OnDeploymentCondition.class)
	DeploymentPods vrDeploymentPods(KubernetesClient client, VrKubernetesProperties properties, VrProperties vr,
			Environment environment) {
		return new DeploymentPods(client, namespace(client.getNamespace(), properties, environment),
				Objects.requireNonNull(vr.discovery().dns()), markerName(properties, vr));
	}

	@Bean
	@Conditional(OnDeploymentCondition.class)
	GroupExtension.Factory vrDeploymentExtension(DeploymentPods pods) {
		return (group) -> new KubernetesExtension(group, pods);
	}

	private static StatefulSetPod pod(Environment environment) {
		return Objects.requireNonNull(StatefulSetPod.find(environment), "Not running in a pod of a StatefulSet");
	}

	private static PodAddresses addresses(Environment environment) {
		return Objects.requireNonNull(pod(environment).addresses(), "Not running in a pod of a StatefulSet");
	}

	static String namespace(@Nullable String ofClient, VrKubernetesProperties properties, Environment environment) {
		String namespace = properties.namespace();
		if (!StringUtils.hasText(namespace)) {
			namespace = environment.getProperty("POD_NAMESPACE");
		}
		if (!StringUtils.hasText(namespace)) {
			namespace = ofClient;
		}
		return StringUtils.hasText(namespace) ? namespace : "default";
	}

	static final class OnWorkload extends AnyNestedCondition {

		OnWorkload() {
			super(ConfigurationPhase.PARSE_CONFIGURATION);
		}

		@Conditional(OnStatefulSetCondition.class)
		static final class InStatefulSet {

		}

		@Conditional(OnDeploymentCondition.class)
		static final class InDeployment {

		}

	}

}
