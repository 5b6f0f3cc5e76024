package dev.viewstamped.internal.boot.context;

import java.time.Duration;

import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.internal.boot.config.LocalHosts;
import dev.viewstamped.internal.boot.config.ShutdownTimeout;
import dev.viewstamped.internal.boot.config.TransportPort;
import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.feature.backup.BackupSettings;
import dev.viewstamped.internal.feature.backup.Backups;
import dev.viewstamped.internal.feature.cache.InvalidationLog;
import dev.viewstamped.internal.feature.event.EventExtension;
import dev.viewstamped.internal.feature.idempotency.IdempotencyExtension;
import dev.viewstamped.internal.feature.idempotency.IdempotencySettings;
import dev.viewstamped.internal.feature.leader.LeaderElection;
import dev.viewstamped.internal.feature.lock.LockExtension;
import dev.viewstamped.internal.feature.lock.LockSettings;
import dev.viewstamped.internal.feature.maintenance.MaintenanceExtension;
import dev.viewstamped.internal.feature.maintenance.UndeclaredMapsReporter;
import dev.viewstamped.internal.feature.timer.TimerExtension;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.group.ReplicaGroupBuilder;
import dev.viewstamped.internal.runtime.ReplicaRuntime;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.unit.DataSize;

/**
 * Adds the standard features to a group, and gives each the parts of the group that it
 * needs.
 */
public final class GroupFeatures {

	private final VrProperties properties;

	private final ApplicationContext context;

	public GroupFeatures(VrProperties properties, ApplicationContext context) {
		this.properties = properties;
		this.context = context;
	}

	/**
	 * Add the features that suit the role of this process, in the order in which they
	 * start.
	 */
	public void addTo(ReplicaGroupBuilder builder, GroupSettings settings) {
		GroupSettings.LocalReplica replica = settings.replica();
		if (settings.isWitness()) {
			// Even a witness needs this extension, because beans may inject the locks
			builder.extension(this::locks);
		}
		else {
			builder.extension(GroupFeatures::timers).extension(this::idempotency).extension(GroupFeatures::maintenance);
			if (replica != null) {
				builder.extension((group) -> new UndeclaredMapsReporter(group.maps(), group.operations(),
						group.monitor(), group.threads()));
			}
			builder.extension(this::locks)
				.extension(this::events)
				.extension((group) -> new InvalidationLog(group.maps()))
				.extension(this::leaderElection)
				.extension((group) -> new EligibilityReporter(fullReplica(group), group.threads(), this.context))
				.extension((group) -> new GroupReadyPublisher(group, this.context));
		}
		if (replica != null && replica.options().kind().keepsState()) {
			builder.extension(this::backups);
		}
	}

	private static @Nullable ReplicaRuntime fullReplica(ReplicaGroup group) {
		return group.hasFullReplica() ? group.replica() : null;
	}

	private static TimerExtension timers(ReplicaGroup group) {
		return new TimerExtension(group.service(), group.settings(), group.node(), group::groupTimeNanos,
				group.threads());
	}

	private IdempotencyExtension idempotency(ReplicaGroup group) {
		VrProperties.Idempotency idempotency = this.properties.idempotency();
		DataSize maxSize = idempotency.maxSize();
		return new IdempotencyExtension(group.service(), new IdempotencySettings(idempotency.retention(),
				(maxSize != null) ? maxSize.toBytes() : null, idempotency.scopeHeaders()));
	}

	private static MaintenanceExtension maintenance(ReplicaGroup group) {
		return new MaintenanceExtension(group.service(), group.settings().replica(), group.operations(),
				group.monitor(), group::groupTimeNanos, group.threads());
	}

	private LockExtension locks(ReplicaGroup group) {
		Environment environment = this.context.getEnvironment();
		Duration lease = this.properties.locks().lease();
		String host = LocalHosts.hostName();
		LockSettings settings = new LockSettings(lease, () -> host + ":" + TransportPort.of(environment).number(),
				ShutdownTimeout.of(environment, lease));
		return new LockExtension(settings, group.service(), fullReplica(group), group.calls(), group.time(),
				group.timeShift(), group.threads());
	}

	private EventExtension events(ReplicaGroup group) {
		// The outbox uses the group's own locks, not those of group 0 or another bean
		return new EventExtension(group.service(), group.settings(), group.node(), group.calls(), group.threads(),
				group::isServing, group.extension(LockExtension.class).orElseThrow().groupLocks(),
				ShutdownTimeout.of(this.context.getEnvironment(), Duration.ZERO));
	}

	private LeaderElection leaderElection(ReplicaGroup group) {
		return new LeaderElection(() -> this.context.getBean(ReplicatedLocks.class),
				() -> this.context.getBeanProvider(LeaderLifecycle.class).orderedStream().toList(),
				this.properties.locks().lease(), ShutdownTimeout.of(this.context.getEnvironment(), Duration.ZERO),
				group.threads().numbered("leader"), group::isKilled);
	}

	private BackupExtension backups(ReplicaGroup group) {
		VrProperties.Backup backup = this.properties.backup();
		Backups backups = new Backups(group.settings(), group.replica(), group.partitioning(),
				group.service().changes(), group.time());
		return new BackupExtension(new BackupSettings(backup.directory(), backup.interval(), backup.retain()),
				group.settings(), backups, group.partitioning(), group.monitor(), group.time(), group.threads());
	}

}
