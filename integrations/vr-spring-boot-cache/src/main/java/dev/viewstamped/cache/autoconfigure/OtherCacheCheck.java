package dev.viewstamped.cache.autoconfigure;

import java.util.Collection;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.context.ApplicationContext;

/**
 * Refuses an application that sets {@code vr.cache.enabled}, and also has another cache
 * or the settings of one.
 */
record OtherCacheCheck(ApplicationContext context) {

	private static final List<String> SETTINGS = List.of("spring.cache.redis", "spring.cache.couchbase",
			"spring.cache.infinispan");

	private static final List<String> SETTING_BEANS = List.of(
			"org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer",
			"org.springframework.data.redis.cache.RedisCacheConfiguration");

	/**
	 * Check the application, once its beans exist.
	 * @param active whether the library provides the cache manager
	 */
	void check(boolean active) {
		String other = active ? findBypassingManager() : findDisplacingCache();
		if (other != null) {
			throw StartupException.ofProperty("vr.cache.enabled", true,
					"evictions would not be replicated, because the application uses " + other,
					"Remove that, and configure the caches with 'spring.cache.caffeine.spec' or a "
							+ "CacheManagerCustomizer<CaffeineCacheManager>. To keep it, remove 'vr.cache.enabled'.");
		}
		String ignored = active ? findIgnoredSetting() : null;
		if (ignored != null) {
			throw StartupException.ofProperty("vr.cache.enabled", true, "its caches would ignore " + ignored,
					"Remove that. Set 'vr.cache.time-to-live' for local caches, and 'vr.cache.shared.<name>.time-to-live' "
							+ "for each cache whose values all instances must share.");
		}
	}

	private @Nullable String findDisplacingCache() {
		String type = this.context.getEnvironment().getProperty("spring.cache.type", "");
		if (!type.matches("(?i)(caffeine)?")) {
			return type.equalsIgnoreCase("none") ? null : "'spring.cache.type=%s'".formatted(type);
		}
		return this.context.containsBean("cacheResolver") ? "the bean 'cacheResolver'" : describe(managerBeans());
	}

	/** A {@code CachingConfigurer} can supply a cache manager that is no bean. */
	private @Nullable String findBypassingManager() {
		CacheAspectSupport interceptor = this.context.getBeanProvider(CacheAspectSupport.class).getIfUnique();
		return (interceptor != null && interceptor.getCacheResolver() instanceof AbstractCacheResolver resolver
				&& !managerBeans().contains(resolver.getCacheManager())) ? describe(List.of(resolver.getCacheManager()))
						: null;
	}

	private Collection<CacheManager> managerBeans() {
		return this.context.getBeanProvider(CacheManager.class).stream().toList();
	}

	private static @Nullable String describe(Collection<CacheManager> managers) {
		return managers.stream()
			.filter((manager) -> !(manager instanceof NoOpCacheManager))
			.map((manager) -> "its own " + manager.getClass().getName())
			.findFirst()
			.orElse(null);
	}

	private @Nullable String findIgnoredSetting() {
		Binder binder = Binder.get(this.context.getEnvironment());
		for (String prefix : SETTINGS) {
			Map<String, Object> settings = binder.bind(prefix, Bindable.mapOf(String.class, Object.class))
				.orElse(Map.of());
			if (!settings.isEmpty()) {
				return "'%s.%s'".formatted(prefix, settings.keySet().iterator().next());
			}
		}
		return SETTING_BEANS.stream()
			.filter((type) -> DisplacedCacheFailureAnalyzer.hasBean(this.context, type, this.context.getClassLoader()))
			.map((type) -> "the bean of type " + type)
			.findFirst()
			.orElse(null);
	}

}
