package dev.viewstamped.internal.spi.boot;

import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Condition that matches when a group with discovery is configured to use the Kubernetes
 * API. This is opt-in rather than detected, because the pods may have no permissions, and
 * an API that is temporarily down must not be mistaken for an absent one.
 */
public class OnDeploymentCondition extends SpringBootCondition {

	private static final String MARKER = "vr.kubernetes.bootstrap-marker";

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		boolean matches = matches(context.getEnvironment());
		return new ConditionOutcome(matches, ConditionMessage.forCondition("Pod of a Deployment")
			.because("vr.discovery.dns and " + MARKER + " are " + (matches ? "" : "not ") + "both set"));
	}

	/**
	 * Fail startup if {@code vr.kubernetes.bootstrap-marker} is set, but
	 * {@code vr.discovery.dns} or the Kubernetes client library is missing.
	 */
	public static void check(Environment environment, @Nullable ClassLoader classLoader) {
		if (isSet(environment, MARKER) && environment.getProperty("vr.kubernetes.enabled", Boolean.class, true)
				&& !(isSet(environment, "vr.discovery.dns")
						&& ClassUtils.isPresent("io.fabric8.kubernetes.client.KubernetesClient", classLoader)
						&& ClassUtils.isPresent(
								"dev.viewstamped.kubernetes.autoconfigure.VrKubernetesAutoConfiguration",
								classLoader))) {
			throw StartupException.ofProperty(MARKER, environment.getProperty(MARKER),
					"with discovery, a marker needs 'vr.discovery.dns' and the Kubernetes client",
					"Add io.fabric8:kubernetes-client beside a starter of this library, and set 'vr.discovery.dns' to the headless Service, or remove the property.");
		}
	}

	public static boolean matches(Environment environment) {
		return isSet(environment, MARKER) && isSet(environment, "vr.discovery.dns");
	}

	private static boolean isSet(Environment environment, String property) {
		return StringUtils.hasText(environment.getProperty(property));
	}

}
