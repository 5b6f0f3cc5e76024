package dev.viewstamped.autoconfigure;

import java.util.List;

import dev.viewstamped.internal.feature.event.EventListeners;
import dev.viewstamped.internal.feature.session.SessionStore;
import dev.viewstamped.internal.io.runtime.GroupControllers;
import dev.viewstamped.internal.io.runtime.ReplicaRuntime;
import dev.viewstamped.internal.io.runtime.VrNode;
import dev.viewstamped.internal.service.execution.ServiceStateMachine;
import dev.viewstamped.internal.spring.actuate.CommandTimers;
import dev.viewstamped.internal.spring.actuate.VrMeterBinder;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the meters of the replica group.
 */
@AutoConfiguration(
		after = { VrReplicaAutoConfiguration.class, VrClientAutoConfiguration.class, VrEventAutoConfiguration.class,
				VrSessionAutoConfiguration.class },
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({ VrNode.class, MeterRegistry.class })
public final class VrMetricsAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	CommandTimers vrCommandTimers(MeterRegistry registry) {
		return new CommandTimers(registry);
	}

	@Bean
	@ConditionalOnMissingBean
	VrMeterBinder vrMeterBinder(VrNode node, ObjectProvider<GroupControllers> controllers) {
		return new VrMeterBinder(node, controllers.getIfAvailable(() -> List::of));
	}

	@Bean
	@ConditionalOnBean(ServiceStateMachine.class)
	MeterBinder vrTimerMeters(ServiceStateMachine service) {
		return (registry) -> FunctionCounter.builder("vr.timers.failed", service, ServiceStateMachine::failedTimers)
			.description("Timers that were removed because their command failed")
			.register(registry);
	}

	@Bean
	@ConditionalOnBean({ ServiceStateMachine.class, ReplicaRuntime.class })
	MeterBinder vrQuotaMeters(ServiceStateMachine service) {
		return (registry) -> FunctionCounter.builder("vr.state.refusals", service, ServiceStateMachine::quotaRefusals)
			.description("Commands that the state quota rejected while this replica was the primary")
			.register(registry);
	}

	@Bean
	@ConditionalOnBean({ SessionStore.class, ReplicaRuntime.class })
	MeterBinder vrSessionMeters(SessionStore store) {
		return (registry) -> FunctionCounter.builder("vr.http.sessions.evicted", store, SessionStore::evictions)
			.description("Anonymous HTTP sessions that the state quota evicted while this replica was the primary")
			.register(registry);
	}

	@Bean
	@ConditionalOnBean(EventListeners.class)
	MeterBinder vrEventMeters(EventListeners listeners) {
		return (registry) -> FunctionCounter.builder("vr.events.missed", listeners, EventListeners::missed)
			.description("Changes that event listener beans missed because they were too slow")
			.register(registry);
	}

}
