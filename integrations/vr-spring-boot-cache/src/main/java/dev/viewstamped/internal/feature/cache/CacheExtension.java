package dev.viewstamped.internal.feature.cache;

import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.GroupContext;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.thread.Worker;

import org.springframework.cache.interceptor.CacheErrorHandler;

/**
 * Adds {@link ReplicatedCaches} to a group, with the thread that polls for invalidations.
 * A witness cannot poll the group, so it always bypasses the caches.
 */
public final class CacheExtension implements GroupExtension {

	private final ReplicatedCaches caches;

	private final Worker worker;

	private final boolean witness;

	private final VrOperations operations;

	private final Runnable declaration;

	public CacheExtension(CacheSettings settings, Supplier<CacheErrorHandler> errorHandler, GroupContext group) {
		this.caches = new ReplicatedCaches(group.operations(), settings, System::nanoTime, UUID.randomUUID(),
				errorHandler);
		this.worker = group.newWorker("cache");
		this.witness = group.isWitness();
		this.operations = group.operations();
		this.declaration = () -> group.extension(CacheStore.class)
			.ifPresent((store) -> store.declare(settings.shared()));
	}

	public ReplicatedCaches caches() {
		return this.caches;
	}

	/** Return the statistics, for callers that must not reference Caffeine's classes. */
	public ReplicatedCaches.Statistics statistics() {
		return this.caches.statistics();
	}

	/** Return the bytes that a shared cache uses, as far as this replica knows. */
	public long sharedBytes(String cache) {
		return this.operations.query(new CacheCommands.Measure(cache), ReadOptions.stale());
	}

	@Override
	public void register(List<CandidateBean> beans) {
		this.declaration.run();
	}

	@Override
	public void start() {
		if (!this.witness) {
			this.caches.invalidations().start();
			this.worker.startRepeating(this.caches.invalidations()::poll);
		}
	}

	@Override
	public void stop() {
		this.worker.stop();
	}

}
