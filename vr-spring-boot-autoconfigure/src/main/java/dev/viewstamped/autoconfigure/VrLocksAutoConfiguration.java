package dev.viewstamped.autoconfigure;

import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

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

	private static final int IDLE_SECONDS = 10;

	private final Time time = new SystemTime(Clock.systemUTC());

	@Bean
	LockTable vrLockTable(ReplicatedState state) {
		return new LockTable(state);
	}

	@Bean
	LocalLockRequests vrLocalClaims(VrOperations operations, VrProperties properties, Environment environment,
			ServiceStateMachine stateMachine, LockTable table, ObjectProvider<ReplicaRuntime> replica) {
		String host = LocalHosts.hostName();
		LocalLockRequests claims = new LocalLockRequests(operations, properties.locks().lease(),
				() -> host + ":" + PropertiesVrConnectionDetails.serverPort(environment), this.time, UUID::randomUUID,
				thread("vr-locks"));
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
			LockTable table) {
		LeaseWatch watch = new LeaseWatch(operations, () -> isPrimary(replica.report().replica()), this.time,
				thread("vr-lease-watch"));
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

	/**
	 * A thread that lives while it has something to do.
	 */
	private static ScheduledExecutorService thread(String name) {
		ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, (task) -> {
			Thread thread = new Thread(task, name);
			thread.setDaemon(true);
			return thread;
		});
		executor.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
		executor.allowCoreThreadTimeOut(true);
		return executor;
	}

}
