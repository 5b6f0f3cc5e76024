package dev.viewstamped.internal.spring.actuate;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.service.template.CommandObserver;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

/**
 * Records the client-side latency of commands and queries in Micrometer timers, tagged by
 * name and outcome. There are as many commands as the application has classes of them.
 */
public class CommandTimers implements CommandObserver {

	private final MeterRegistry registry;

	private final Map<Key, Timer> timers = new ConcurrentHashMap<>();

	/**
	 * Create an observer.
	 * @param registry where the timers are
	 */
	public CommandTimers(MeterRegistry registry) {
		this.registry = registry;
	}

	@Override
	public void completed(String command, String outcome, long nanos) {
		this.timers.computeIfAbsent(new Key(command, outcome), this::register).record(nanos, TimeUnit.NANOSECONDS);
	}

	private Timer register(Key key) {
		return Timer.builder("vr.request")
			.description("Duration of commands and queries, from the call to its outcome")
			.tags("command", key.command(), "outcome", key.outcome())
			.minimumExpectedValue(Duration.ofNanos(1000))
			.register(this.registry);
	}

	private record Key(String command, String outcome) {

	}

}
