package dev.viewstamped.locks.autoconfigure;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.integration.ReplicatedLockRegistry;
import dev.viewstamped.shedlock.ReplicatedLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a Spring Integration
 * {@link LockRegistry} and a ShedLock {@link LockProvider} that are backed by
 * {@link ReplicatedLocks}. Each backs off if the application defines its own.
 */
@AutoConfiguration(after = VrAutoConfiguration.class)
@ConditionalOnBean(ReplicatedLocks.class)
public final class VrLockAdaptersAutoConfiguration {

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(DistributedLock.class)
	static class LockRegistryConfiguration {

		@Bean
		@ConditionalOnMissingBean(LockRegistry.class)
		ReplicatedLockRegistry vrLockRegistry(ReplicatedLocks locks) {
			return new ReplicatedLockRegistry(locks);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(LockProvider.class)
	static class ShedLockConfiguration {

		@Bean
		@ConditionalOnMissingBean(LockProvider.class)
		ReplicatedLockProvider vrLockProvider(ReplicatedLocks locks) {
			return new ReplicatedLockProvider(locks);
		}

	}

}
