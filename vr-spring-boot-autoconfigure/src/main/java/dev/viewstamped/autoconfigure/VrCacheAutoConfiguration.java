package dev.viewstamped.autoconfigure;

import java.time.Duration;

import dev.viewstamped.internal.feature.cache.CacheExtension;
import dev.viewstamped.internal.feature.cache.CacheSettings;
import dev.viewstamped.internal.group.GroupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.support.StartupException;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.SimpleCacheErrorHandler;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a {@link CacheManager} that
 * keeps values in each instance and replicates their invalidations. It backs off if the
 * application has a cache manager, or selects one with {@code spring.cache.type}.
 */
@AutoConfiguration(after = VrAutoConfiguration.class,
		beforeName = "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration")
@ConditionalOnBooleanProperty("vr.cache.enabled")
@ConditionalOnBean(ReplicaGroup.class)
@EnableConfigurationProperties(VrCacheProperties.class)
public final class VrCacheAutoConfiguration {

	@Bean
	SmartInitializingSingleton vrUnusedCacheWarning(ReplicaGroup group) {
		return () -> {
			if (group.extension(CacheExtension.class).isEmpty()) {
				LogFactory.getLog(VrCacheAutoConfiguration.class)
					.warn("'vr.cache.enabled' is ignored, because the application has its own CacheManager or sets "
							+ "'spring.cache.type'. Remove that for evictions to reach the other instances");
			}
		};
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingBean(value = CacheManager.class, name = "cacheResolver")
	@ConditionalOnExpression("'${spring.cache.type:}'.isEmpty()")
	static class CachesConfiguration {

		private static final Duration MIN_DURATION = Duration.ofMillis(100);

		private static final Duration MAX_DURATION = Duration.ofDays(365);

		@Bean
		GroupExtension.Factory vrCacheExtension(VrCacheProperties properties, ApplicationContext context) {
			if (!ClassUtils.isPresent("com.github.benmanes.caffeine.cache.Caffeine", context.getClassLoader())) {
				throw StartupException.ofProperty("vr.cache.enabled", true, "the caches require Caffeine",
						"Add the dependency 'com.github.ben-manes.caffeine:caffeine'.");
			}
			if (properties.maxEntries() < 1) {
				throw StartupException.ofProperty("vr.cache.max-entries", properties.maxEntries(),
						"a cache must have room for an entry", "Set a positive number.");
			}
			CacheSettings settings = new CacheSettings(checked("vr.cache.time-to-live", properties.timeToLive()),
					properties.maxEntries(), checked("vr.cache.max-staleness", properties.maxStaleness()));
			return (group) -> new CacheExtension(group, settings, () -> errorHandler(context));
		}

		private static Duration checked(String property, Duration value) {
			if (value.compareTo(MIN_DURATION) < 0 || value.compareTo(MAX_DURATION) > 0) {
				throw StartupException.ofProperty(property, value.toMillis() + "ms",
						"it must be between 100 ms and 365 days", "Set a duration with its unit, such as '30s'.");
			}
			return value;
		}

		private static CacheErrorHandler errorHandler(ApplicationContext context) {
			CacheAspectSupport interceptor = context.getBeanProvider(CacheAspectSupport.class).getIfUnique();
			return (interceptor != null) ? interceptor.getErrorHandler() : new SimpleCacheErrorHandler();
		}

		@Bean
		CacheManager cacheManager(ReplicaGroup group) {
			return group.extension(CacheExtension.class).orElseThrow().caches();
		}

	}

}
