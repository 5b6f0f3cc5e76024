package dev.viewstamped.internal.boot.feature;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.actuate.Backlog;
import dev.viewstamped.internal.boot.config.ShutdownTimeout;
import dev.viewstamped.internal.feature.event.EventExtension;
import dev.viewstamped.internal.feature.event.OutboxOperations.EventCounts;
import dev.viewstamped.internal.feature.event.PublicationEraser;
import dev.viewstamped.internal.feature.lock.LockExtension;
import dev.viewstamped.internal.group.BuiltInFeature;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.actuate.EndpointContributor;
import dev.viewstamped.internal.spi.actuate.MeterContributor;
import dev.viewstamped.internal.spi.actuate.Meters;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/**
 * Configuration of replicated events and their outbox.
 */
@Configuration(proxyBeanMethods = false)
public final class EventConfiguration {

	/**
	 * Add replicated events to the group. This is ordered after the lock feature, because
	 * the outbox uses that feature's locks of this group, rather than the application's
	 * lock bean.
	 */
	@Bean
	@Order(70)
	BuiltInFeature vrEventExtension(Environment environment) {
		return (group) -> group.isWitness() ? null
				: new EventExtension(group.service(), group.settings(), group.node(), group.calls(), group.threads(),
						group::isServing, group.extension(LockExtension.class).orElseThrow().groupLocks(),
						ShutdownTimeout.of(environment, Duration.ZERO));
	}

	@Bean
	@Order(71)
	BuiltInFeature vrPublicationEraser() {
		return (group) -> {
			GroupSettings.LocalReplica replica = group.settings().replica();
			return (replica == null || group.isWitness()) ? null
					: new PublicationEraser(group.service().maps(), group.calls().local(),
							() -> group.monitor().status().isPrimary(),
							replica.options().checkpoints().purgeCheckNanos(), group.threads());
		};
	}

	@Bean
	EndpointContributor vrEventEndpointParts(ObjectProvider<VrOperations> operations) {
		return () -> Map.of("events", new EventsPart(operations.getObject()));
	}

	@Bean
	MeterContributor vrEventMeters(ReplicaGroup group) {
		return (meters) -> group.extension(EventExtension.class).ifPresent((events) -> {
			meters.counter("vr.events.missed", "Changes that event listener beans missed because they were too slow",
					events, EventExtension::missed);
			if (group.hasReplica()) {
				Backlog backlog = new Backlog(group);
				events.forEachOutboxListener((listener, failures) -> bindOutbox(meters, backlog, listener, failures));
			}
		});
	}

	private static void bindOutbox(Meters meters, Backlog backlog, String listener, Number failures) {
		Meters tagged = meters.tagged("listener", listener);
		tagged.gauge("vr.outbox.depth", "Events that wait for delivery",
				() -> backlog.events(listener, EventCounts::pending));
		tagged.gauge("vr.outbox.parked", "Events that have used their attempts and wait for an operator",
				() -> backlog.events(listener, EventCounts::parked));
		tagged.timeGauge("vr.outbox.age", "How long ago the first event that waits for delivery was published",
				() -> backlog.events(listener, (counts) -> backlog.since(counts.oldest()).toMillis()),
				TimeUnit.MILLISECONDS);
		tagged.counter("vr.outbox.failures", "Attempts to deliver an event that failed on this replica", failures,
				Number::doubleValue);
	}

}
