package dev.viewstamped.autoconfigure;

import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.internal.feature.leader.LeaderElection;
import dev.viewstamped.internal.thread.GroupThreads;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for application-level leader
 * election, which picks the instance that runs the {@link LeaderLifecycle} beans.
 */
@AutoConfiguration(after = VrLocksAutoConfiguration.class)
@ConditionalOnBean({ ReplicatedLocks.class, VrProperties.class, LeaderLifecycle.class })
public final class VrLeaderAutoConfiguration {

	@Bean
	LeaderElection vrLeaderElection(ReplicatedLocks locks, VrProperties properties,
			ObjectProvider<LeaderLifecycle> beans, GroupThreads threads) {

		return new LeaderElection(locks, properties.locks().lease(), beans.orderedStream().toList(),
				threads.numbered("leader"));
	}

}
