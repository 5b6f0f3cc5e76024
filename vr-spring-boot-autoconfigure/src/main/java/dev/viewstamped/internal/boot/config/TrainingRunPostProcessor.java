package dev.viewstamped.internal.boot.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Lets a training run for a class data sharing archive or an ahead-of-time cache succeed
 * with the application's ordinary settings. Such a run exits before the replica starts,
 * usually while an image is built. It has no secret and is no member, and a file that it
 * created would be in the image.
 */
public final class TrainingRunPostProcessor implements EnvironmentPostProcessor {

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (!DefaultLifecycleProcessor.ON_REFRESH_VALUE
			.equalsIgnoreCase(SpringProperties.getProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME))) {
			return;
		}
		Map<String, Object> overrides = new HashMap<>(Map.of("vr.transport.secret", UUID.randomUUID().toString(),
				"vr.storage.mode", "memory", "vr.backup.directory", "", "vr.restore.from", ""));
		Binder binder = Binder.get(environment);
		List<String> members = binder.bind("vr.members", Bindable.listOf(String.class)).orElse(List.of());
		if (!members.isEmpty() && OnReplicaCondition.matches(environment)) {
			// The last member may be of any kind, while the first cannot be a witness
			overrides.put("vr.member-id", members.size() - 1);
		}
		environment.getPropertySources().addFirst(new MapPropertySource("vrTrainingRun", overrides));
	}

}
