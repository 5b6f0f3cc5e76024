package dev.viewstamped.autoconfigure;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.integration.ReplicatedLockRegistry;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a Spring Integration
 * {@link LockRegistry} backed by replicated locks, unless the application has one.
 */
@AutoConfiguration(after = VrLocksAutoConfiguration.class)
@ConditionalOnClass(DistributedLock.class)
@ConditionalOnBean(ReplicatedLocks.class)
public final class VrLockRegistryAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(LockRegistry.class)
	ReplicatedLockRegistry vrLockRegistry(ReplicatedLocks locks) {
		return new ReplicatedLockRegistry(locks);
	}

}
