package dev.viewstamped.internal.boot.actuate;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import dev.viewstamped.internal.support.LibraryNames;
import dev.viewstamped.internal.template.CommandObserver;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * Records the client-side latency of commands and queries in Micrometer timers, tagged by
 * name and outcome. The tag cardinality is bounded by the number of command and query
 * classes. The calls that the library makes for itself are left out, because they would
 * hide the application's.
 */
public class CommandTimers implements CommandObserver, SmartInitializingSingleton {

	/** The library's calls for which a thread of the application waits. */
	private static final Pattern FOR_THE_APPLICATION = Pattern
		.compile("vr\\.(read|session\\.(?!expire).*|cache\\.(get|put|remove)|gateway\\..*|lock\\.(claim|use))");

	private final Supplier<MeterRegistry> registrySupplier;

	private volatile @Nullable MeterRegistry registry;

	private final Map<Key, Optional<Timer>> timers = new ConcurrentHashMap<>();

	/**
	 * Create an observer that looks up the registry, and starts recording, only once all
	 * singletons exist. This avoids a dependency cycle: the group needs this observer,
	 * and the registry may need beans that use the group.
	 */
	public CommandTimers(Supplier<MeterRegistry> registry) {
		this.registrySupplier = registry;
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.registry = this.registrySupplier.get();
	}

	@Override
	public void completed(String command, String outcome, long nanos) {
		if (this.registry != null) {
			this.timers.computeIfAbsent(new Key(command, outcome), this::register)
				.ifPresent((timer) -> timer.record(nanos, TimeUnit.NANOSECONDS));
		}
	}

	private Optional<Timer> register(Key key) {
		if (key.command().startsWith(LibraryNames.PREFIX) && !FOR_THE_APPLICATION.matcher(key.command()).matches()) {
			return Optional.empty();
		}
		return Optional.of(Timer.builder("vr.request")
			.description("Duration of commands and queries, from the call to its outcome")
			.tags("command", key.command(), "outcome", key.outcome())
			.minimumExpectedValue(Duration.ofNanos(1000))
			.register(Objects.requireNonNull(this.registry)));
	}

	private record Key(String command, String outcome) {

	}

}
