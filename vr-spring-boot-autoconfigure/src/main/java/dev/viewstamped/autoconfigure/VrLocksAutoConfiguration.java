package dev.viewstamped.autoconfigure;

import java.time.Clock;
import java.time.Duration;
import java.util.UUID;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LeaseWatch;
import dev.viewstamped.internal.feature.lock.LeasedLocks;
import dev.viewstamped.internal.feature.lock.LocalLockRequests;
import dev.viewstamped.internal.feature.lock.LockTable;
import dev.viewstamped.internal.io.runtime.ReplicaRuntime;
import dev.viewstamped.internal.io.runtime.SystemTime;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.service.execution.ServiceStateMachine;
import dev.viewstamped.internal.spring.config.LocalHosts;
import dev.viewstamped.internal.spring.config.PropertiesVrConnectionDetails;
import dev.viewstamped.internal.spring.config.ShutdownTimeout;
import dev.viewstamped.internal.spring.context.NodeLifecycle;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ReplicatedLocks}, in
 * replicas and clients alike.
 */
@AutoConfiguration(after = VrTemplateAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "vr.enabled", matchIfMissing = true)
@ConditionalOnBean({ VrOperations.class, ServiceStateMachine.class })
public final class VrLocksAutoConfiguration {

	private final Time time = new SystemTime(Clock.systemUTC());

	@Bean
	LockTable vrLockTable(ReplicatedState state) {
		return new LockTable(state);
	}

	@Bean
	LocalLockRequests vrLocalClaims(VrOperations operations, VrProperties properties, Environment environment,
			ServiceStateMachine stateMachine, LockTable table, ObjectProvider<ReplicaRuntime> replica,
			GroupThreads threads) {
		String host = LocalHosts.hostName();
		LocalLockRequests claims = new LocalLockRequests(operations, properties.locks().lease(),
				() -> host + ":" + PropertiesVrConnectionDetails.serverPort(environment), this.time, UUID::randomUUID,
				threads.scheduler(), threads.cachedPool("lock-lost"));
		if (replica.getIfAvailable() != null) {
			claims.listen(stateMachine.changes(), table);
		}
		return claims;
	}

	@Bean
	@ConditionalOnMissingBean(ReplicatedLocks.class)
	LeasedLocks vrLocks(LocalLockRequests claims, VrOperations operations) {
		return new LeasedLocks(claims, operations, this.time);
	}

	@Bean
	@ConditionalOnBean(ReplicaRuntime.class)
	LeaseWatch vrLeaseWatch(VrOperations operations, ReplicaRuntime replica, ServiceStateMachine stateMachine,
			LockTable table, GroupThreads threads) {
		LeaseWatch watch = new LeaseWatch(operations, () -> isPrimary(replica.report().replica()), this.time,
				threads.scheduler());
		watch.listen(stateMachine.changes(), table);
		return watch;
	}

	private static boolean isPrimary(@Nullable ReplicaReport report) {
		return report != null && report.memberId() == report.primary();
	}

	/**
	 * Releases the locks while the group can still be told, after the web server has
	 * answered its last request. Spring waits for scheduled tasks only after that, so
	 * this waits for those that have locks.
	 */
	@Bean
	NodeLifecycle vrLocksLifecycle(LocalLockRequests claims, VrProperties properties, Environment environment) {
		Duration timeout = ShutdownTimeout.of(environment, properties.locks().lease());
		return new NodeLifecycle(NodeLifecycle.PHASE + 1, () -> {
		}, () -> claims.stop(timeout), claims::isRunning);
	}

}
