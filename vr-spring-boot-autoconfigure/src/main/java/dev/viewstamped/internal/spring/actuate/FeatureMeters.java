package dev.viewstamped.internal.spring.actuate;

import java.util.function.ToDoubleFunction;

import dev.viewstamped.internal.feature.event.EventExtension;
import dev.viewstamped.internal.feature.session.SessionStore;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.service.execution.ServiceStateMachine;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * Binds the counters of timers, events, HTTP sessions and the state quota.
 */
public final class FeatureMeters implements MeterBinder {

	private final ReplicaGroup group;

	public FeatureMeters(ReplicaGroup group) {
		this.group = group;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		ServiceStateMachine service = this.group.service();
		count(registry, "vr.timers.failed", service, ServiceStateMachine::failedTimers,
				"Timers that were removed because their command failed");
		this.group.extension(EventExtension.class)
			.ifPresent((events) -> count(registry, "vr.events.missed", events, EventExtension::missed,
					"Changes that event listener beans missed because they were too slow"));
		if (this.group.hasReplica()) {
			count(registry, "vr.state.refusals", service, ServiceStateMachine::quotaRefusals,
					"Commands that the state quota rejected while this replica was the primary");
			this.group.extension(SessionStore.class)
				.ifPresent((sessions) -> count(registry, "vr.http.sessions.evicted", sessions, SessionStore::evictions,
						"Anonymous HTTP sessions that the state quota evicted while this replica was the primary"));
		}
	}

	private static <T> void count(MeterRegistry registry, String name, T source, ToDoubleFunction<T> count,
			String description) {
		FunctionCounter.builder(name, source, count).description(description).register(registry);
	}

}
