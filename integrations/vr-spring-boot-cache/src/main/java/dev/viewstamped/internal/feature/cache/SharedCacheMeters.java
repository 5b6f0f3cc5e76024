package dev.viewstamped.internal.feature.cache;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.cache.CacheMeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * Micrometer's standard meters for the calls that this instance makes to a shared cache.
 */
public final class SharedCacheMeters extends CacheMeterBinder<SharedCache> {

	private final SharedCache cache;

	public SharedCacheMeters(SharedCache cache, Iterable<Tag> tags) {
		super(cache, cache.getName(), tags);
		this.cache = cache;
	}

	@Override
	protected @Nullable Long size() {
		return null;
	}

	@Override
	protected long hitCount() {
		return this.cache.lookups().hitCount();
	}

	@Override
	protected Long missCount() {
		return this.cache.lookups().missCount();
	}

	@Override
	protected Long evictionCount() {
		return this.cache.lookups().evictionCount();
	}

	@Override
	protected long putCount() {
		return this.cache.puts();
	}

	@Override
	protected void bindImplementationSpecificMetrics(MeterRegistry registry) {
	}

}
