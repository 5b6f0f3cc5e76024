package dev.viewstamped.internal.boot.feature;

import java.util.Map;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.actuate.Backlog;
import dev.viewstamped.internal.feature.timer.TimerExtension;
import dev.viewstamped.internal.feature.timer.TimerOperations.TimerCounts;
import dev.viewstamped.internal.feature.timer.Timers;
import dev.viewstamped.internal.group.BuiltInFeature;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.actuate.EndpointContributor;
import dev.viewstamped.internal.spi.actuate.MeterContributor;
import dev.viewstamped.internal.spi.actuate.Meters;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/**
 * Configuration of timers, which run scheduled commands.
 */
@Configuration(proxyBeanMethods = false)
public final class TimerConfiguration {

	@Bean
	@Order(20)
	BuiltInFeature vrTimerExtension() {
		return (group) -> group.isWitness() ? null : new TimerExtension(group.service(), group.settings(), group.node(),
				group::groupTimeNanos, group.threads());
	}

	@Bean
	EndpointContributor vrTimerEndpointParts(ObjectProvider<VrOperations> operations) {
		return () -> Map.of("timers", new TimersPart(operations.getObject()));
	}

	@Bean
	MeterContributor vrTimerMeters(ReplicaGroup group) {
		return (meters) -> group.extension(TimerExtension.class).map(TimerExtension::timers).ifPresent((timers) -> {
			meters.counter("vr.timers.failed", "Attempts of timers that failed while this replica was the primary",
					timers, Timers::failedAttempts);
			if (group.hasReplica()) {
				bindTimers(meters, new Backlog(group));
			}
		});
	}

	private static void bindTimers(Meters meters, Backlog backlog) {
		meters.gauge("vr.timers.pending", "Timers that wait for their first attempt or for a retry",
				() -> backlog.timers(TimerCounts::pending));
		meters.gauge("vr.timers.parked", "Timers that have failed and wait for an operator",
				() -> backlog.timers(TimerCounts::parked));
		meters.timeGauge("vr.timers.lateness", "How long the first pending timer has been due",
				() -> backlog.timers((counts) -> backlog.since(counts.nextDue()).toMillis()), TimeUnit.MILLISECONDS);
	}

}
