package dev.viewstamped.cache.autoconfigure;

import java.util.Map;

import dev.viewstamped.internal.feature.cache.CacheStore;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.StartupException;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the replicated state of caches.
 * Every replica keeps it, whether or not it has caches, so that a client or a newer
 * release can enable the cache by itself.
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "vr.enabled", matchIfMissing = true)
final class VrCacheStoreAutoConfiguration {

	@Bean
	GroupExtension.Factory vrCacheStoreExtension(Environment environment) {
		if (!environment.containsProperty("vr.cache.enabled") && !Binder.get(environment)
			.bind("vr.cache.shared", Bindable.mapOf(String.class, Object.class))
			.orElse(Map.of())
			.isEmpty()) {
			throw StartupException.ofProperty("vr.cache.enabled", null,
					"the caches in 'vr.cache.shared' would stay in each instance", "Set it to true.");
		}
		return (group) -> group.isWitness() ? null : new CacheStore(group.maps());
	}

}
