package dev.viewstamped.internal.boot.config;

import java.util.LinkedHashMap;
import java.util.Map;

import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.boot.OnDeploymentCondition;
import dev.viewstamped.internal.spi.boot.OnFullReplicaCondition;
import dev.viewstamped.internal.spi.boot.StatefulSetPod;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Fails the start of an application that was processed ahead of time if a setting that
 * selects beans has changed since. Spring would ignore the change.
 */
public final class FrozenSettings implements BeanFactoryPostProcessor {

	private static final String KUBERNETES = "the use of the Kubernetes API (vr.kubernetes.*)";

	private final Map<String, String> atBuildTime;

	public FrozenSettings(Map<String, String> atBuildTime) {
		this.atBuildTime = atBuildTime;
	}

	/**
	 * Return the current values of the settings that select this library's beans.
	 */
	public static Map<String, String> of(Environment environment) {
		Map<String, String> settings = new LinkedHashMap<>();
		settings.put("'vr.enabled'", flag(environment, "vr.enabled", true));
		if (settings.containsValue("true")) {
			settings.put("'vr.mode'", OnReplicaCondition.matches(environment) ? "replica or witness" : "client");
			settings.put("'vr.cache.enabled'", flag(environment, "vr.cache.enabled", false));
			settings.put("'vr.console.enabled'", flag(environment, "vr.console.enabled", false));
			settings.put("'vr.gateway.store-buckets'", flag(environment, "vr.gateway.store-buckets", false));
			settings.put("'vr.transport.customize-tomcat'", flag(environment, "vr.transport.customize-tomcat", true));
			settings.put(KUBERNETES, workload(environment));
		}
		return settings;
	}

	private static String flag(Environment environment, String property, boolean byDefault) {
		return environment.getProperty(property, Boolean.class, byDefault).toString();
	}

	private static String workload(Environment environment) {
		if (!ClassUtils.isPresent("io.fabric8.kubernetes.client.KubernetesClient",
				FrozenSettings.class.getClassLoader()) || !CloudPlatform.KUBERNETES.isActive(environment)
				|| !environment.getProperty("vr.kubernetes.enabled", Boolean.class, true)
				|| !OnFullReplicaCondition.matches(Binder.get(environment))) {
			return "off";
		}
		if (OnDeploymentCondition.matches(environment)) {
			return "on for a Deployment";
		}
		StatefulSetPod pod = StatefulSetPod.find(environment);
		return (pod != null && pod.addresses() != null) ? "on for a StatefulSet" : "off";
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
		of(beanFactory.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class))
			.forEach((setting, value) -> {
				if (!value.equals(this.atBuildTime.get(setting))) {
					throw new StartupException(
							"This application was processed ahead of time when %s was %s, so it cannot be %s now"
								.formatted(setting, this.atBuildTime.get(setting), value),
							"Process it with the setting that it runs with, or start it without 'spring.aot.enabled'."
									+ (setting.equals(KUBERNETES) ? " For Kubernetes, process it with "
											+ "'spring.main.cloud-platform=kubernetes', and either with 'vr.discovery.dns' and "
											+ "'vr.kubernetes.bootstrap-marker', or with 'vr.members' and the HOSTNAME of a pod. "
											+ "Their values may change later." : ""));
				}
			});
	}

}
