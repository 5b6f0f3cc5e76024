package dev.viewstamped.internal.feature.cache;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The writes to a reloadable shared cache that their callers could not wait for. Later
 * operations on the same key wait for them instead, so that an instance sees its writes
 * in their order. A {@code null} key stands for all keys.
 */
final class PendingWrites {

	private static final int MAX_BYTES = 16 * 1024 * 1024;

	private static final int OVERHEAD_BYTES = 1024;

	private static final Object ALL = new Object();

	private static final CompletableFuture<?> NONE = CompletableFuture.completedFuture(null);

	/** The end of the latest write of each key, which never fails. */
	private final Map<Object, CompletableFuture<?>> latest = new ConcurrentHashMap<>();

	private final Semaphore room = new Semaphore(MAX_BYTES);

	/** Return the end of the writes that an operation on a key has to follow. */
	CompletableFuture<?> before(@Nullable UUID key) {
		if (key == null) {
			return CompletableFuture.allOf(this.latest.values().toArray(CompletableFuture<?>[]::new));
		}
		CompletableFuture<?> own = this.latest.get(key);
		return (own != null) ? own : this.latest.getOrDefault(ALL, NONE);
	}

	/** Start a write after the earlier ones, and return its outcome. */
	synchronized CompletableFuture<?> add(@Nullable UUID key, int valueBytes, Supplier<CompletableFuture<?>> write) {
		int bytes = Math.min(valueBytes + OVERHEAD_BYTES, MAX_BYTES);
		if (!this.room.tryAcquire(bytes)) {
			throw new CommandRejectedException("Too many writes to a shared cache are in progress", Reason.BUSY);
		}
		CompletableFuture<?> outcome = before(key).thenCompose((_) -> write.get());
		CompletableFuture<?> end = outcome.handle((_, _) -> true);
		Object slot = (key != null) ? key : ALL;
		this.latest.put(slot, end);
		if (key == null) {
			this.latest.keySet().removeIf((other) -> other instanceof UUID);
		}
		end.thenRun(() -> {
			this.latest.remove(slot, end);
			this.room.release(bytes);
		});
		return outcome;
	}

}
