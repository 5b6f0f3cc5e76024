package dev.viewstamped.kubernetes.autoconfigure;

import java.time.Duration;

import dev.viewstamped.internal.feature.kubernetes.LeaseArbiter;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.arbiter.Arbiter;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnCloudPlatform;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for
 * {@code vr.discovery.arbiter=lease}. It does not depend on
 * {@code vr.kubernetes.enabled}.
 */
@AutoConfiguration
@ConditionalOnClass(KubernetesClient.class)
@ConditionalOnCloudPlatform(CloudPlatform.KUBERNETES)
@ConditionalOnProperty(name = "vr.discovery.arbiter", havingValue = "lease")
@EnableConfigurationProperties(VrKubernetesProperties.class)
public final class VrLeaseArbiterAutoConfiguration {

	private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

	// With an interface as its type, the bean would not stay lazy
	@Bean
	@Lazy
	@ConditionalOnMissingBean(Arbiter.class)
	LeaseArbiter leaseArbiter(VrKubernetesProperties properties, Environment environment) {
		if (!properties.lease().matches("[a-z0-9][a-z0-9.-]*")) {
			throw StartupException.ofProperty("vr.kubernetes.lease", properties.lease(), "no Lease can have this name",
					"Use lowercase letters, digits, hyphens and dots.");
		}
		Config config = Config.autoConfigure(null);
		String namespace = VrKubernetesAutoConfiguration.namespace(config.getNamespace(), properties, environment);
		return new LeaseArbiter(config, namespace, properties.lease(), REQUEST_TIMEOUT);
	}

}
