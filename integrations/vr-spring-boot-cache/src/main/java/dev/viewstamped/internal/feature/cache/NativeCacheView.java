package dev.viewstamped.internal.feature.cache;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.function.Supplier;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Policy;
import com.github.benmanes.caffeine.cache.stats.CacheStats;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.NullUnmarked;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.support.NullValue;

/**
 * The Caffeine cache that the application gets from {@code getNativeCache()}. Each change
 * is either replicated, like a change through Spring's interface, or refused.
 */
@NullUnmarked
final class NativeCacheView implements Cache<Object, Object> {

	private final LocalCache local;

	private final Supplier<CacheHandle> handles;

	private final NativeMapView map;

	NativeCacheView(LocalCache local, Supplier<CacheHandle> handles) {
		this.local = local;
		this.handles = handles;
		this.map = new NativeMapView(local, this);
	}

	static UnsupportedOperationException refusal(String operation) {
		return new UnsupportedOperationException(("'%s' on the native cache would change only this instance. "
				+ "Use Spring's Cache interface, or asMap().keySet().removeIf(...) to evict by a pattern")
			.formatted(operation));
	}

	@Override
	public Object getIfPresent(Object key) {
		ValueWrapper found = this.local.find(key);
		return (found != null) ? Objects.requireNonNullElse(found.get(), NullValue.INSTANCE) : null;
	}

	@Override
	public Object get(Object key, Function<? super Object, ?> loader) {
		return getAll(List.of(key), (_) -> Collections.singletonMap(key, loader.apply(key))).get(key);
	}

	@Override
	public Map<Object, Object> getAllPresent(Iterable<?> keys) {
		Map<Object, Object> found = new LinkedHashMap<>();
		keys.forEach((key) -> found.computeIfAbsent(key, this::getIfPresent));
		return Collections.unmodifiableMap(found);
	}

	@Override
	public Map<Object, Object> getAll(Iterable<?> keys, Function<? super Set<?>, ? extends Map<?, ?>> loader) {
		long version = this.local.version();
		Map<Object, Object> found = new LinkedHashMap<>(getAllPresent(keys));
		Set<Object> missing = new LinkedHashSet<>();
		keys.forEach(missing::add);
		missing.removeAll(found.keySet());
		if (!missing.isEmpty()) {
			Map<?, ?> loaded = loader.apply(missing);
			loaded.forEach((key, value) -> {
				if (value != null) {
					this.local.store(new LocalCache.Key(key), value, version);
				}
			});
			missing.forEach((key) -> found.computeIfAbsent(key, loaded::get));
		}
		return Collections.unmodifiableMap(found);
	}

	@Override
	public void put(Object key, Object value) {
		this.handles.get().put(key, value);
	}

	@Override
	public void putAll(Map<?, ?> values) {
		values.forEach(this::put);
	}

	@Override
	public void invalidate(Object key) {
		this.handles.get().evict(key);
	}

	@Override
	public void invalidateAll(Iterable<?> keys) {
		keys.forEach(this::invalidate);
	}

	@Override
	public void invalidateAll() {
		this.handles.get().clear();
	}

	@Override
	public long estimatedSize() {
		return this.local.caffeine().estimatedSize();
	}

	@Override
	public CacheStats stats() {
		return this.local.caffeine().stats();
	}

	@Override
	public ConcurrentMap<Object, Object> asMap() {
		return this.map;
	}

	@Override
	public void cleanUp() {
		this.local.caffeine().cleanUp();
	}

	/** Return the policy, but refuse {@code expireVariably}, which can store values. */
	@Override
	@SuppressWarnings("unchecked")
	public Policy<Object, Object> policy() {
		Policy<Object, Object> policy = this.local.caffeine().policy();
		return policy.expireVariably().isEmpty() ? policy
				: ProxyFactory.getProxy(Policy.class, (MethodInterceptor) (call) -> {
					if (call.getMethod().getName().equals("expireVariably")) {
						throw refusal("expireVariably");
					}
					return call.getMethod().invoke(policy, call.getArguments());
				});
	}

}
