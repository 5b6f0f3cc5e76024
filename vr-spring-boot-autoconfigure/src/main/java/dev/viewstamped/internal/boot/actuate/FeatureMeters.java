package dev.viewstamped.internal.boot.actuate;

import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.feature.event.EventExtension;
import dev.viewstamped.internal.feature.event.OutboxOperations.EventCounts;
import dev.viewstamped.internal.feature.session.SessionStore;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.execution.FailedTimers;
import dev.viewstamped.internal.handler.execution.IdempotencyStore;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.handler.execution.TimerOperations.TimerCounts;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * Binds the meters of timers, events, HTTP sessions, backups, partitions and the state
 * quota.
 */
public final class FeatureMeters implements MeterBinder {

	private final ReplicaGroup group;

	public FeatureMeters(ReplicaGroup group) {
		this.group = group;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		this.group.extension(BackupExtension.class).ifPresent((backups) -> BackupMeters.bind(registry, backups));
		if (this.group.settings().isWitness()) {
			return;
		}
		if (this.group.maps().hasPartitioned() || !this.group.hasReplica()) {
			PartitionMeters.bind(registry, this.group.partitioning());
		}
		ServiceStateMachine service = this.group.service();
		count(registry, "vr.timers.failed", service.failedTimers(), FailedTimers::failedAttempts,
				"Attempts of timers that failed while this replica was the primary");
		this.group.extension(EventExtension.class)
			.ifPresent((events) -> count(registry, "vr.events.missed", events, EventExtension::missed,
					"Changes that event listener beans missed because they were too slow"));
		if (this.group.hasReplica()) {
			Backlog backlog = new Backlog(this.group);
			bindTimers(registry, backlog);
			bindIdempotency(registry, service.idempotency());
			this.group.extension(EventExtension.class)
				.ifPresent((events) -> events
					.forEachOutboxListener((listener, failures) -> bindOutbox(registry, backlog, listener, failures)));
			count(registry, "vr.state.refusals", service, ServiceStateMachine::quotaRefusals,
					"Commands that the state quota rejected while this replica was the primary");
			this.group.extension(SessionStore.class)
				.ifPresent((sessions) -> count(registry, "vr.http.sessions.evicted", sessions, SessionStore::evictions,
						"Anonymous HTTP sessions that the state quota evicted while this replica was the primary"));
		}
	}

	private void bindTimers(MeterRegistry registry, Backlog backlog) {
		count(registry, "vr.timers.discarded", this.group.service().failedTimers(), FailedTimers::discarded,
				"Failed timers that could not be parked while this replica was the primary");
		Gauge.builder("vr.timers.pending", () -> backlog.timers(TimerCounts::pending))
			.description("Timers that wait for their first attempt or for a retry")
			.register(registry);
		Gauge.builder("vr.timers.parked", () -> backlog.timers(TimerCounts::parked))
			.description("Timers that have failed and wait for an operator")
			.register(registry);
		TimeGauge
			.builder("vr.timers.lateness", () -> backlog.timers((counts) -> backlog.since(counts.nextDue()).toMillis()),
					TimeUnit.MILLISECONDS)
			.description("How long the first pending timer has been due")
			.register(registry);
	}

	private static void bindIdempotency(MeterRegistry registry, IdempotencyStore store) {
		Gauge.builder("vr.idempotency.keys", store, IdempotencyStore::keys)
			.description("Calls that are remembered by their idempotency key")
			.register(registry);
		Gauge.builder("vr.idempotency.size", store, IdempotencyStore::sizeBytes)
			.description("Size of the calls that are remembered by their idempotency key")
			.baseUnit("bytes")
			.register(registry);
		count(registry, "vr.idempotency.replays", store, IdempotencyStore::replays,
				"Calls that received a remembered result while this replica was the primary");
		count(registry, "vr.idempotency.refusals", store, IdempotencyStore::refusals,
				"New idempotency keys that exceeded the size limit while this replica was the primary");
	}

	private static void bindOutbox(MeterRegistry registry, Backlog backlog, String listener, Number failures) {
		Tags tags = Tags.of("listener", listener);
		Gauge.builder("vr.outbox.depth", () -> backlog.events(listener, EventCounts::pending))
			.description("Events that wait for delivery")
			.tags(tags)
			.register(registry);
		Gauge.builder("vr.outbox.parked", () -> backlog.events(listener, EventCounts::parked))
			.description("Events that have used their attempts and wait for an operator")
			.tags(tags)
			.register(registry);
		TimeGauge
			.builder("vr.outbox.age",
					() -> backlog.events(listener, (counts) -> backlog.since(counts.oldest()).toMillis()),
					TimeUnit.MILLISECONDS)
			.description("How long ago the first event that waits for delivery was published")
			.tags(tags)
			.register(registry);
		FunctionCounter.builder("vr.outbox.failures", failures, Number::doubleValue)
			.description("Attempts to deliver an event that failed on this replica")
			.tags(tags)
			.register(registry);
	}

	private static <T> void count(MeterRegistry registry, String name, T source, ToDoubleFunction<T> count,
			String description) {
		FunctionCounter.builder(name, source, count).description(description).register(registry);
	}

}
