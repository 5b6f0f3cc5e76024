package dev.viewstamped.internal.boot.feature;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;

import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.internal.boot.config.LocalHosts;
import dev.viewstamped.internal.boot.config.ShutdownTimeout;
import dev.viewstamped.internal.boot.config.TransportPort;
import dev.viewstamped.internal.feature.leader.LeaderElection;
import dev.viewstamped.internal.feature.lock.LockExtension;
import dev.viewstamped.internal.feature.lock.LockSettings;
import dev.viewstamped.internal.group.BuiltInFeature;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.actuate.EndpointContributor;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/**
 * Configuration of locks, and of the leader election that uses them.
 */
@Configuration(proxyBeanMethods = false)
public final class LockConfiguration {

	/**
	 * Add distributed locks to the group. Unlike most features, they are also set up on a
	 * witness, because the application's beans may inject {@link ReplicatedLocks}.
	 */
	@Bean
	@Order(60)
	BuiltInFeature vrLockExtension(VrProperties properties, Environment environment) {
		return (group) -> {
			Duration lease = properties.locks().lease();
			String host = LocalHosts.hostName();
			LockSettings settings = new LockSettings(lease, () -> host + ":" + TransportPort.of(environment).number(),
					ShutdownTimeout.of(environment, lease));
			return new LockExtension(settings, group.service(), group.hasFullReplica() ? group.replica() : null,
					group.calls(), group.time(), group.timeShift(), group.threads());
		};
	}

	@Bean
	@Order(80)
	BuiltInFeature vrLeaderElectionExtension(VrProperties properties, ApplicationContext context) {
		return (group) -> group.isWitness() ? null
				: new LeaderElection(() -> context.getBean(ReplicatedLocks.class),
						() -> context.getBeanProvider(LeaderLifecycle.class).orderedStream().toList(),
						properties.locks().lease(), ShutdownTimeout.of(context.getEnvironment(), Duration.ZERO),
						group.threads().numbered("leader"), group::isKilled);
	}

	@Bean
	@ConditionalOnMissingBean
	ReplicatedLocks vrLocks(ReplicaGroup group) {
		return group.extension(LockExtension.class).orElseThrow().locks();
	}

	@Bean
	EndpointContributor vrLockEndpointParts(ObjectProvider<VrOperations> operations) {
		return () -> Map.of("locks", new LockOperations(operations.getObject(), Clock.systemUTC()));
	}

}
