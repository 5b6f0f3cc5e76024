package dev.viewstamped.cache.autoconfigure;

import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.cache.CacheManager;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Failure analyzer for an application that needs Spring Boot's auto-configured cache
 * manager, which {@code vr.cache.enabled} has replaced.
 */
final class DisplacedCacheFailureAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException>
		implements Ordered {

	private static final String DESCRIPTION = "The application uses %s, but 'vr.cache.enabled' replaces the cache manager "
			+ "that Spring Boot would provide for it";

	private static final String ACTION = "Remove 'vr.cache.enabled' to keep that cache. To use the replicated cache, remove the other one's "
			+ "configuration and set the sizes and lifetimes with 'spring.cache.caffeine.spec'. Hibernate's second-level "
			+ "cache is not replicated either way, so turn it off for entities that change.";

	private static final String JCACHE_CUSTOMIZER = "org.springframework.boot.cache.autoconfigure.JCacheManagerCustomizer";

	private final @Nullable Environment environment;

	DisplacedCacheFailureAnalyzer(@Nullable Environment environment) {
		this.environment = environment;
	}

	/** Refuse the settings for JCache, before a bean needs its cache manager. */
	static void checkIgnoredSettings(ConfigurableListableBeanFactory beans) {
		Environment environment = beans.getBean(Environment.class);
		if (hasBean(beans, JCACHE_CUSTOMIZER, beans.getBeanClassLoader())
				|| environment.containsProperty("spring.cache.jcache.config")
				|| environment.containsProperty("spring.cache.jcache.provider")) {
			throw new StartupException(DESCRIPTION.formatted("JCache"), ACTION);
		}
	}

	static boolean hasBean(ListableBeanFactory beans, String type, @Nullable ClassLoader loader) {
		return ClassUtils.isPresent(type, loader)
				&& beans.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), true, false).length > 0;
	}

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, NoSuchBeanDefinitionException cause) {
		Class<?> type = cause.getBeanType();
		if (type == null) {
			return null;
		}
		boolean displaced = cause.getNumberOfBeansFound() == 0 && this.environment != null
				&& this.environment.getProperty("vr.cache.enabled", Boolean.class, false)
				&& (CacheManager.class.isAssignableFrom(type) || type.getName().equals("javax.cache.CacheManager"));
		return displaced ? new FailureAnalysis(DESCRIPTION.formatted(type.getName()) + ".", ACTION, cause) : null;
	}

	@Override
	public int getOrder() {
		return 0;
	}

}
