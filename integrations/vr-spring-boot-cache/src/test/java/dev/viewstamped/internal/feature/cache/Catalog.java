package dev.viewstamped.internal.feature.cache;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.interceptor.CacheInterceptor;

/**
 * A service with Spring's cache annotations, in front of a map that stands for a shared
 * database.
 */
@CacheConfig(cacheNames = "catalog")
class Catalog {

	static final Runnable NOTHING = () -> {
	};

	private final Map<Object, String> database;

	private final AtomicInteger loads = new AtomicInteger();

	Catalog(Map<Object, String> database) {
		this.database = database;
	}

	static Catalog cachedBy(CacheManager caches, Map<Object, String> database) {
		CacheInterceptor interceptor = new CacheInterceptor();
		interceptor.setCacheOperationSource(new AnnotationCacheOperationSource());
		interceptor.setCacheManager(caches);
		interceptor.afterSingletonsInstantiated();
		ProxyFactory proxies = new ProxyFactory(new Catalog(database));
		proxies.addAdvice(interceptor);
		return (Catalog) proxies.getProxy();
	}

	@Cacheable(key = "#p0")
	public @Nullable String find(Object key) {
		return find(key, NOTHING);
	}

	@Cacheable(key = "#p0")
	public @Nullable String find(Object key, Runnable afterRead) {
		this.loads.incrementAndGet();
		String value = this.database.get(key);
		afterRead.run();
		return value;
	}

	@Cacheable(key = "#p0", sync = true)
	public @Nullable String findOnce(Object key, Runnable afterRead) {
		return find(key, afterRead);
	}

	@Cacheable(key = "#p0")
	public CompletableFuture<String> findLater(Object key, Runnable afterRead) {
		return CompletableFuture.supplyAsync(() -> find(key, afterRead));
	}

	@Cacheable(key = "#p0", sync = true)
	public CompletableFuture<String> findOnceLater(Object key, Runnable afterRead) {
		return findLater(key, afterRead);
	}

	@Cacheable(key = "#p0", unless = "#result == null")
	public @Nullable String findExisting(Object key) {
		return find(key);
	}

	@CachePut(key = "#p0")
	public String save(Object key, String value, Runnable afterWrite) {
		this.database.put(key, value);
		afterWrite.run();
		return value;
	}

	@CacheEvict(key = "#p0")
	public void change(Object key, String value) {
		this.database.put(key, value);
	}

	@CacheEvict(key = "#p0", beforeInvocation = true)
	public void prepareChange(Object key) {
	}

	@CacheEvict(cacheNames = { "other", "catalog" }, key = "#p0")
	public void changeInTwoCaches(Object key, String value) {
		change(key, value);
	}

	@CacheEvict(allEntries = true)
	public void deleteAll() {
		this.database.clear();
	}

	public int loads() {
		return this.loads.get();
	}

}
