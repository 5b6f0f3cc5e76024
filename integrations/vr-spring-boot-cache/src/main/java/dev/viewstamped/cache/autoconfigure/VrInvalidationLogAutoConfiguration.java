package dev.viewstamped.cache.autoconfigure;

import dev.viewstamped.internal.feature.cache.InvalidationLog;
import dev.viewstamped.internal.spi.GroupExtension;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the log of cache invalidations.
 * Every replica keeps it, whether or not it has caches, so that a client or a newer
 * release can enable the cache by itself.
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "vr.enabled", matchIfMissing = true)
final class VrInvalidationLogAutoConfiguration {

	@Bean
	GroupExtension.Factory vrInvalidationLogExtension() {
		return (group) -> group.isWitness() ? null : new InvalidationLog(group.maps());
	}

}
