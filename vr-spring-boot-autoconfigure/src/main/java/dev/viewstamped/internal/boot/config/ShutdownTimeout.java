package dev.viewstamped.internal.boot.config;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Determines how long running work may take to finish on shutdown. An executor that
 * awaits its termination does so only after the replica has stopped, when locks can no
 * longer be released. Work that needs the group is therefore awaited earlier, with the
 * same timeout.
 */
public final class ShutdownTimeout {

	private static final Duration DEFAULT_PER_PHASE = Duration.ofSeconds(30);

	private ShutdownTimeout() {
	}

	public static Duration of(Environment environment, Duration minimum) {
		Binder binder = Binder.get(environment);
		Duration timeout = max(minimum,
				binder.bind("spring.lifecycle.timeout-per-shutdown-phase", Duration.class).orElse(DEFAULT_PER_PHASE));
		for (String executor : new String[] { "scheduling", "execution" }) {
			String prefix = "spring.task." + executor + ".shutdown.await-termination";
			if (Boolean.TRUE.equals(binder.bind(prefix, Boolean.class).orElse(false))) {
				timeout = max(timeout, binder.bind(prefix + "-period", Duration.class).orElse(Duration.ZERO));
			}
		}
		return timeout;
	}

	private static Duration max(Duration first, @Nullable Duration second) {
		return (second == null || first.compareTo(second) >= 0) ? first : second;
	}

}
