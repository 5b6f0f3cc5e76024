package dev.viewstamped.internal.boot.actuate;

import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.boot.feature.BackupMeters;
import dev.viewstamped.internal.boot.feature.PartitionMeters;
import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.feature.cache.CacheExtension;
import dev.viewstamped.internal.feature.certificate.CertificateWatch;
import dev.viewstamped.internal.feature.event.EventExtension;
import dev.viewstamped.internal.feature.event.OutboxOperations.EventCounts;
import dev.viewstamped.internal.feature.idempotency.IdempotencyExtension;
import dev.viewstamped.internal.feature.idempotency.IdempotencyStore;
import dev.viewstamped.internal.feature.session.SessionStore;
import dev.viewstamped.internal.feature.timer.TimerExtension;
import dev.viewstamped.internal.feature.timer.TimerOperations.TimerCounts;
import dev.viewstamped.internal.feature.timer.Timers;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.spi.actuate.Meters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * Binds the meters of commands, certificates, timers, events, HTTP sessions, caches,
 * backups, partitions and the state quota.
 */
public final class FeatureMeters implements MeterBinder {

	private final ReplicaGroup group;

	public FeatureMeters(ReplicaGroup group) {
		this.group = group;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		Meters meters = new Meters(registry);
		this.group.extension(BackupExtension.class).ifPresent((backups) -> BackupMeters.bind(meters, backups));
		this.group.extension(CertificateWatch.class).filter(CertificateWatch::hasCertificate).ifPresent((watch) -> {
			meters.in("seconds")
				.gauge("vr.certificate.expiry", "Time until the first certificate of this instance expires", watch,
						(it) -> it.remaining().toSeconds());
			meters.gauge("vr.certificate.expiring", "Whether a certificate of this instance is overdue for renewal",
					watch, (it) -> it.isExpiring() ? 1 : 0);
		});
		if (this.group.settings().isWitness()) {
			return;
		}
		if (this.group.maps().hasPartitioned() || !this.group.hasReplica()) {
			PartitionMeters.bind(meters, this.group.partitioning());
		}
		this.group.extension(CacheExtension.class).ifPresent((cache) -> bindCaches(meters, cache));
		ServiceStateMachine service = this.group.service();
		Timers timers = this.group.extension(TimerExtension.class).orElseThrow().timers();
		meters.counter("vr.timers.failed", "Attempts of timers that failed while this replica was the primary", timers,
				Timers::failedAttempts);
		this.group.extension(EventExtension.class)
			.ifPresent((events) -> meters.counter("vr.events.missed",
					"Changes that event listener beans missed because they were too slow", events,
					EventExtension::missed));
		if (this.group.hasReplica()) {
			for (String command : service.registry().commandNames()) {
				meters.in("seconds")
					.tagged("command", command)
					.counter("vr.command.time", "Time for which this replica has executed the command as the primary",
							service, (it) -> it.registry().executedNanos(command) / 1e9);
			}
			Backlog backlog = new Backlog(this.group);
			bindTimers(meters, timers, backlog);
			bindIdempotency(meters, this.group.extension(IdempotencyExtension.class).orElseThrow().store());
			this.group.extension(EventExtension.class)
				.ifPresent((events) -> events
					.forEachOutboxListener((listener, failures) -> bindOutbox(meters, backlog, listener, failures)));
			meters.counter("vr.state.refusals",
					"Commands that the state quota rejected while this replica was the primary", service,
					ServiceStateMachine::quotaRefusals);
			this.group.extension(SessionStore.class)
				.ifPresent((sessions) -> meters.counter("vr.http.sessions.evicted",
						"Anonymous HTTP sessions that the state quota evicted while this replica was the primary",
						sessions, SessionStore::evictions));
		}
	}

	private static void bindCaches(Meters meters, CacheExtension caches) {
		meters.gauge("vr.cache.entries", "Entries in the caches of this instance", () -> caches.statistics().entries());
		meters.gauge("vr.cache.bypassed", "Whether the caches are bypassed, because the group does not respond",
				() -> caches.statistics().bypassed() ? 1 : 0);
		meters.counter("vr.cache.hits", "Lookups that found a value", caches, (it) -> it.statistics().hits());
		meters.counter("vr.cache.misses", "Lookups that found no value", caches, (it) -> it.statistics().misses());
		meters.counter("vr.cache.failures", "Invalidations that could not be replicated", caches,
				(it) -> it.statistics().failedInvalidations());
	}

	private static void bindTimers(Meters meters, Timers timers, Backlog backlog) {
		meters.counter("vr.timers.discarded",
				"Failed timers that could not be parked while this replica was the primary", timers, Timers::discarded);
		meters.gauge("vr.timers.pending", "Timers that wait for their first attempt or for a retry",
				() -> backlog.timers(TimerCounts::pending));
		meters.gauge("vr.timers.parked", "Timers that have failed and wait for an operator",
				() -> backlog.timers(TimerCounts::parked));
		meters.timeGauge("vr.timers.lateness", "How long the first pending timer has been due",
				() -> backlog.timers((counts) -> backlog.since(counts.nextDue()).toMillis()), TimeUnit.MILLISECONDS);
	}

	private static void bindIdempotency(Meters meters, IdempotencyStore store) {
		meters.gauge("vr.idempotency.keys", "Calls that are remembered by their idempotency key", store,
				IdempotencyStore::keys);
		meters.in(BaseUnits.BYTES)
			.gauge("vr.idempotency.size", "Size of the calls that are remembered by their idempotency key", store,
					IdempotencyStore::sizeBytes);
		meters.counter("vr.idempotency.replays",
				"Calls that received a remembered result while this replica was the primary", store,
				IdempotencyStore::replays);
		meters.counter("vr.idempotency.refusals",
				"New idempotency keys that exceeded the size limit while this replica was the primary", store,
				IdempotencyStore::refusals);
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
