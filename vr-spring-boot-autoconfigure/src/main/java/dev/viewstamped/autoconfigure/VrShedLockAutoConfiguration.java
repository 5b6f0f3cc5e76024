package dev.viewstamped.autoconfigure;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.shedlock.ReplicatedLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a ShedLock {@link LockProvider}
 * backed by replicated locks, unless the application has one.
 */
@AutoConfiguration(after = VrLocksAutoConfiguration.class)
@ConditionalOnClass(LockProvider.class)
@ConditionalOnBean(ReplicatedLocks.class)
public final class VrShedLockAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(LockProvider.class)
	ReplicatedLockProvider vrLockProvider(ReplicatedLocks locks) {
		return new ReplicatedLockProvider(locks);
	}

}
