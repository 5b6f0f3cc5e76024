package dev.viewstamped.internal.boot.config;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Determines how long the library waits for running work on shutdown, before it stops the
 * replica. The timeout covers the await-termination periods of Spring's task executors.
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
