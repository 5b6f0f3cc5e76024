package dev.viewstamped.cache.autoconfigure;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.CaffeineSpec;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.cache.autoconfigure.VrCacheProperties.Shared;
import dev.viewstamped.internal.feature.cache.CacheExtension;
import dev.viewstamped.internal.feature.cache.CacheSettings;
import dev.viewstamped.internal.feature.cache.ReactiveTransactions;
import dev.viewstamped.internal.feature.cache.SharedCache;
import dev.viewstamped.internal.feature.cache.SharedCacheMeters;
import dev.viewstamped.internal.spi.GroupContext;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.actuate.MeterContributor;
import dev.viewstamped.internal.spi.actuate.Meters;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizers;
import org.springframework.boot.cache.autoconfigure.CacheProperties;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.SimpleCacheErrorHandler;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a {@link CacheManager} that
 * keeps values in each instance and replicates their invalidations. Spring Boot's
 * settings for Caffeine apply. It backs off if caching is turned off, with
 * {@code spring.cache.type=none} or a {@code NoOpCacheManager}. The start fails if the
 * application has any other cache manager, or settings for another kind of cache.
 */
@AutoConfiguration(after = VrAutoConfiguration.class,
		beforeName = "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration")
@ConditionalOnBooleanProperty("vr.cache.enabled")
@ConditionalOnBean(GroupContext.class)
@EnableConfigurationProperties(VrCacheProperties.class)
public final class VrCacheAutoConfiguration {

	@Bean
	SmartInitializingSingleton vrOtherCacheCheck(GroupContext group, VrCacheProperties properties,
			ApplicationContext context) {
		return () -> {
			if (group.isWitness()) {
				return;
			}
			boolean active = group.extension(CacheExtension.class).isPresent();
			if (!active && !properties.shared().isEmpty()) {
				throw StartupException.ofProperty("vr.cache.shared", properties.shared().keySet(),
						"these caches would not be shared, because the application has its own CacheManager or sets 'spring.cache.type'",
						"Remove that, or remove the shared caches.");
			}
			new OtherCacheCheck(context).check(active);
		};
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingBean(value = CacheManager.class, name = "cacheResolver")
	@ConditionalOnExpression("'${spring.cache.type:}' matches '(?i)(caffeine)?'")
	static class CachesConfiguration {

		private static final List<String> REQUIRED_CLASSES = List.of("com.github.benmanes.caffeine.cache.Caffeine",
				"org.springframework.cache.caffeine.CaffeineCacheManager",
				"org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer");

		private static final Duration MIN_DURATION = Duration.ofMillis(100);

		private static final Duration MAX_DURATION = Duration.ofDays(365);

		@Bean
		GroupExtension.Factory vrCacheExtension(VrCacheProperties properties, ApplicationContext context) {
			if (!REQUIRED_CLASSES.stream().allMatch((name) -> ClassUtils.isPresent(name, context.getClassLoader()))) {
				throw StartupException.ofProperty("vr.cache.enabled", true,
						"the caches require Caffeine and Spring Boot's cache support",
						"Add the dependencies 'org.springframework.boot:spring-boot-starter-cache' and 'com.github.ben-manes.caffeine:caffeine'.");
			}
			if (properties.maxEntries() < 1) {
				throw StartupException.ofProperty("vr.cache.max-entries", properties.maxEntries(),
						"a cache must have room for an entry", "Set a positive number.");
			}
			List<Long> bounds = properties.shared()
				.values()
				.stream()
				.map((it) -> it.maxSize().toBytes())
				.sorted()
				.toList();
			Map<String, CacheSettings.Shared> shared = new HashMap<>();
			properties.shared()
				.forEach((name, own) -> shared.put(name, checked("vr.cache.shared." + name, own, bounds)));
			CacheSettings settings = new CacheSettings(checked("vr.cache.time-to-live", properties.timeToLive()),
					properties.maxEntries(), checked("vr.cache.max-staleness", properties.maxStaleness()), shared,
					context.getClassLoader());
			return (group) -> new CacheExtension(settings, () -> errorHandler(context), group);
		}

		@Bean
		MeterContributor vrCacheMeters(GroupContext group, VrCacheProperties properties) {
			return (meters) -> group.extension(CacheExtension.class)
				.filter((_) -> !group.isWitness())
				.ifPresent((caches) -> {
					bindCaches(meters, caches);
					if (group.hasFullReplica()) {
						properties.shared().keySet().forEach((name) -> bindShared(meters, caches, name));
					}
				});
		}

		private static void bindShared(Meters meters, CacheExtension caches, String name) {
			Meters bytes = meters.tagged("cache", name).in("bytes");
			bytes.gauge("vr.cache.shared.size", "Size of a shared cache", () -> caches.sharedBytes(name));
			bytes.gauge("vr.cache.shared.limit", "Size at which it is full",
					() -> caches.caches().sharedLimitBytes(name));
		}

		private static void bindCaches(Meters meters, CacheExtension caches) {
			meters.gauge("vr.cache.entries", "Entries in the caches of this instance",
					() -> caches.statistics().entries());
			meters.gauge("vr.cache.bypassed", "Whether the caches are bypassed, because the group does not respond",
					() -> caches.statistics().bypassed() ? 1 : 0);
			meters.counter("vr.cache.hits", "Lookups that found a value", caches, (it) -> it.statistics().hits());
			meters.counter("vr.cache.misses", "Lookups that found no value", caches, (it) -> it.statistics().misses());
			meters.counter("vr.cache.failures", "Failed invalidations, and failed writes that no caller waited for",
					caches, (it) -> it.statistics().failures());
		}

		private static CacheSettings.Shared checked(String prefix, Shared cache, List<Long> bounds) {
			if (cache.timeToLive() == null) {
				throw StartupException.ofProperty(prefix + ".time-to-live", null,
						"a shared cache drops an entry only when it expires", "Set a duration, such as '10m'.");
			}
			if (cache.maxSize().toKilobytes() < 1) {
				throw StartupException.ofProperty(prefix + ".max-size", cache.maxSize(), "it must be at least 1KB",
						"Set a size with its unit, such as '4MB'.");
			}
			return new CacheSettings.Shared(checked(prefix + ".time-to-live", cache.timeToLive()),
					cache.maxSize().toBytes(), cache.reloadable(), bounds);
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
		static BeanFactoryPostProcessor vrDisplacedCacheCheck() {
			return DisplacedCacheFailureAnalyzer::checkIgnoredSettings;
		}

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnClass({ MeterBinder.class, CacheMeterBinderProvider.class })
		static class SharedCacheMetersConfiguration {

			@Bean
			CacheMeterBinderProvider<SharedCache> vrSharedCacheMeterBinderProvider() {
				return SharedCacheMeters::new;
			}

		}

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnClass(
				name = { "org.springframework.transaction.ReactiveTransactionManager", "reactor.core.publisher.Mono" })
		static class ReactiveTransactionsConfiguration {

			@Bean
			SmartInitializingSingleton vrCacheTransactionListener(GroupContext group, ApplicationContext context) {
				return () -> group.extension(CacheExtension.class)
					.map(ReactiveTransactions::new)
					.ifPresent((listener) -> context.getBeansOfType(ReactiveTransactionManager.class)
						.forEach(listener::listenTo));
			}

		}

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnClass({ Caffeine.class, CaffeineCacheManager.class, CacheManagerCustomizer.class })
		@EnableConfigurationProperties(CacheProperties.class)
		static class CacheManagerConfiguration {

			/** Configure the manager as Spring Boot configures its own for Caffeine. */
			@Bean
			CaffeineCacheManager cacheManager(GroupContext group, CacheProperties boot,
					ObjectProvider<Caffeine<Object, Object>> caffeine, ObjectProvider<CaffeineSpec> spec,
					ObjectProvider<CacheLoader<Object, Object>> loader,
					ObjectProvider<CacheManagerCustomizer<?>> customizers) {
				CaffeineCacheManager manager = group.extension(CacheExtension.class).orElseThrow().caches();
				caffeine.ifAvailable(manager::setCaffeine);
				spec.ifAvailable(manager::setCaffeineSpec);
				if (StringUtils.hasText(boot.getCaffeine().getSpec())) {
					manager.setCaffeine(builder(boot.getCaffeine().getSpec()));
				}
				loader.ifAvailable(manager::setCacheLoader);
				if (!boot.getCacheNames().isEmpty()) {
					manager.setCacheNames(boot.getCacheNames());
				}

				return new CacheManagerCustomizers(customizers.orderedStream().toList()).customize(manager);
			}

			/** Parse a specification, and record the statistics that the meters need. */
			// Building a cache validates the specification
			@SuppressWarnings("CheckReturnValue")
			private static Caffeine<Object, Object> builder(String spec) {
				try {
					Caffeine<Object, Object> builder = Caffeine
						.from(spec.contains("recordStats") ? spec : spec + ",recordStats");
					builder.build();
					return builder;
				}
				catch (IllegalArgumentException | IllegalStateException ex) {
					throw StartupException.ofProperty("spring.cache.caffeine.spec", spec,
							"Caffeine refuses it: " + ex.getMessage(),
							"Set a specification without a refresh, such as 'maximumSize=500,expireAfterWrite=10m'.");
				}
			}

		}

	}

}
