package dev.viewstamped.internal.boot.config;

import java.util.LinkedHashMap;
import java.util.Map;

import dev.viewstamped.internal.spi.boot.OnFullReplicaCondition;
import dev.viewstamped.internal.spi.boot.StatefulSetPod;
import dev.viewstamped.internal.spi.platform.PodAddresses;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * {@link EnvironmentPostProcessor} that makes a pod join the running group as a new
 * replica if it was added by scaling up its StatefulSet. All pods in the set have the
 * same settings, so only the ordinal distinguishes such a pod from the initial members.
 * The pod behaves as if the initial members were listed in {@code vr.join} instead of
 * {@code vr.members}.
 */
class PodJoinsPostProcessor implements EnvironmentPostProcessor, Ordered {

	static final String PROPERTY_SOURCE = "vrPodJoins";

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (!runsReplica(environment) || environment.containsProperty("vr.member-id")
				|| !StatefulSetPod.list(environment, "vr.join").isEmpty()) {
			return;
		}
		StatefulSetPod pod = StatefulSetPod.find(environment);
		if (pod == null || !pod.joins()) {
			return;
		}
		String address = address(environment, pod);
		if (address != null) {
			Map<String, Object> properties = new LinkedHashMap<>();
			properties.put("vr.members", "");
			properties.put("vr.join", String.join(",", pod.initialMembers()));
			properties.put("vr.address", address);
			environment.getPropertySources().addFirst(new MapPropertySource(PROPERTY_SOURCE, properties));
		}
	}

	private static boolean runsReplica(Environment environment) {
		Binder binder = Binder.get(environment);
		boolean enabled = binder.bind("vr.enabled", Boolean.class).orElse(true);
		return enabled && OnFullReplicaCondition.matches(binder);
	}

	private static @Nullable String address(Environment environment, StatefulSetPod pod) {
		String configured = Binder.get(environment).bind("vr.address", String.class).orElse(null);
		PodAddresses addresses = pod.addresses();
		return (configured != null || addresses == null) ? configured : addresses.of(pod.name().ordinal());
	}

	@Override
	public int getOrder() {
		return Ordered.LOWEST_PRECEDENCE;
	}

}
