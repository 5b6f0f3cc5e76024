package dev.viewstamped.internal.feature.cache;

import java.util.UUID;
import java.util.function.Supplier;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.thread.GroupThreads;

import org.springframework.cache.interceptor.CacheErrorHandler;

/**
 * Adds {@link ReplicatedCaches} to a group, with the thread that keeps them current. A
 * witness sends no calls, so it always bypasses the caches.
 */
public final class CacheExtension implements GroupExtension {

	private final ReplicatedCaches caches;

	private final Worker worker;

	private final boolean witness;

	public CacheExtension(CacheSettings settings, Supplier<CacheErrorHandler> errorHandler, VrOperations operations,
			boolean witness, Time time, GroupThreads threads) {
		this.caches = new ReplicatedCaches(operations, settings, time::monotonicNanos, UUID.randomUUID(), errorHandler);
		this.worker = new Worker(threads, "cache");
		this.witness = witness;
	}

	public ReplicatedCaches caches() {
		return this.caches;
	}

	/** Return the statistics, for callers that must not reference Caffeine's classes. */
	public ReplicatedCaches.Statistics statistics() {
		return this.caches.statistics();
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
