package dev.viewstamped.internal.boot.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.internal.boot.address.MemberEntry;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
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
		if (isTrainingRun()) {
			environment.getPropertySources().addFirst(new MapPropertySource("vrTrainingRun", overrides(environment)));
		}
	}

	static boolean isTrainingRun() {
		return DefaultLifecycleProcessor.ON_REFRESH_VALUE
			.equalsIgnoreCase(SpringProperties.getProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME));
	}

	private static Map<String, Object> overrides(Environment environment) {
		String secret = UUID.randomUUID().toString();
		Map<String, Object> overrides = new HashMap<>(Map.of("vr.transport.secret", secret, "vr.storage.mode", "memory",
				"vr.backup.directory", "", "vr.restore.from", ""));
		Binder binder = Binder.get(environment);
		for (String name : List.of("vr.client.secret", "vr.client.accepted-secret", "vr.transport.accepted-secret")) {
			binder.bind(name, String.class).ifBound((_) -> overrides.put(name, UUID.randomUUID().toString()));
		}
		if (binder.bind("vr.discovery.voters", String.class).orElse("").equals("1")) {
			// Only durable mode allows a single voter
			overrides.put("vr.discovery.voters", 3);
		}
		List<MemberEntry> members = MemberEntry.parseAll("vr.members",
				binder.bind("vr.members", Bindable.listOf(String.class)).orElse(List.of()), true);
		boolean identified = members.stream().anyMatch(MemberEntry::isLoopback)
				|| Stream.of("vr.member-id", "vr.address")
					.anyMatch((name) -> binder.bind(name, String.class).isBound());
		if (!members.isEmpty() && !identified && OnReplicaCondition.matches(environment)) {
			// The last member may be of any kind, while the first cannot be a witness
			overrides.put("vr.member-id", members.size() - 1);
		}
		return overrides;
	}

}
