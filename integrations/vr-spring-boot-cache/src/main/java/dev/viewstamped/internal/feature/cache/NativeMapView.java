package dev.viewstamped.internal.feature.cache;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.NullUnmarked;

/**
 * The map of a {@link NativeCacheView}. A removal by a condition clears the cache on all
 * instances, because the others may have matching keys that this one does not know.
 */
@NullUnmarked
final class NativeMapView extends AbstractMap<Object, Object> implements ConcurrentMap<Object, Object> {

	private static final Log logger = NonBlockingLog.of(NativeMapView.class);

	private final LocalCache local;

	private final NativeCacheView cache;

	private final AtomicBoolean warned = new AtomicBoolean();

	NativeMapView(LocalCache local, NativeCacheView cache) {
		this.local = local;
		this.cache = cache;
	}

	private Map<Object, Object> entries() {
		return this.local.isUsable() ? Collections.unmodifiableMap(this.local.caffeine().asMap()) : Map.of();
	}

	@Override
	public Object get(Object key) {
		return entries().get(key);
	}

	@Override
	public boolean containsKey(Object key) {
		return entries().containsKey(key);
	}

	@Override
	public Object put(Object key, Object value) {
		Object before = get(key);
		this.cache.put(key, value);
		return before;
	}

	@Override
	public Object remove(Object key) {
		Object before = get(key);
		this.cache.invalidate(key);
		return before;
	}

	@Override
	public Object computeIfAbsent(Object key, Function<? super Object, ?> loader) {
		return this.cache.get(key, loader);
	}

	@Override
	public Object putIfAbsent(Object key, Object value) {
		throw NativeCacheView.refusal("putIfAbsent");
	}

	@Override
	public boolean remove(Object key, Object value) {
		throw NativeCacheView.refusal("remove(key, value)");
	}

	@Override
	public boolean replace(Object key, Object before, Object value) {
		throw NativeCacheView.refusal("replace");
	}

	@Override
	public Object replace(Object key, Object value) {
		throw NativeCacheView.refusal("replace");
	}

	@Override
	public Object compute(Object key, BiFunction<? super Object, ? super Object, ?> function) {
		throw NativeCacheView.refusal("compute");
	}

	@Override
	public Object computeIfPresent(Object key, BiFunction<? super Object, ? super Object, ?> function) {
		throw NativeCacheView.refusal("computeIfPresent");
	}

	@Override
	public void replaceAll(BiFunction<? super Object, ? super Object, ?> function) {
		throw NativeCacheView.refusal("replaceAll");
	}

	@Override
	public Set<Object> keySet() {
		return new View<>(Map::keySet);
	}

	@Override
	public Collection<Object> values() {
		return new View<>(Map::values);
	}

	@Override
	public Set<Entry<Object, Object>> entrySet() {
		return new View<>(Map::entrySet);
	}

	private final class View<T> extends AbstractSet<T> {

		private final Function<Map<Object, Object>, Collection<T>> elements;

		View(Function<Map<Object, Object>, Collection<T>> elements) {
			this.elements = elements;
		}

		@Override
		public int size() {
			return entries().size();
		}

		@Override
		public Iterator<T> iterator() {
			if (!NativeMapView.this.warned.getAndSet(true)) {
				logger.warn(("The native cache '%s' lists only the entries of this instance. If you evict the listed "
						+ "keys, other instances keep theirs. Use asMap().keySet().removeIf(...) instead")
					.formatted(NativeMapView.this.local.name()));
			}
			return this.elements.apply(entries()).iterator();
		}

		@Override
		public boolean removeIf(Predicate<? super T> condition) {
			boolean found = this.elements.apply(entries()).stream().anyMatch(condition);
			clear();
			return found;
		}

		@Override
		public boolean remove(Object element) {
			return removeIf(element::equals);
		}

		@Override
		public boolean removeAll(Collection<?> removed) {
			return removeIf(removed::contains);
		}

		@Override
		public boolean retainAll(Collection<?> retained) {
			return removeIf((element) -> !retained.contains(element));
		}

		@Override
		public void clear() {
			NativeMapView.this.cache.invalidateAll();
		}

	}

}
