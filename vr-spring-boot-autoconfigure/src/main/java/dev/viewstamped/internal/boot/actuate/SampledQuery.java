package dev.viewstamped.internal.boot.actuate;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.thread.Futures;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Queries the local replica's state for meters and health checks. It briefly caches the
 * result, because they read several values in a row, and it never blocks for long.
 *
 * @param <R> the type of the result
 */
public final class SampledQuery<R> {

	/** How long a result is reused, and how long callers wait for a new one. */
	private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private static final Log logger = NonBlockingLog.of(SampledQuery.class);

	private final ReplicaGroup group;

	private final Query<R> query;

	private @Nullable CompletableFuture<QueryResult<R>> call;

	private long sentNanos;

	private @Nullable R latest;

	public SampledQuery(ReplicaGroup group, Query<R> query) {
		this.group = group;
		this.query = query;
	}

	/**
	 * Return a recent result.
	 * @return the result, which is the previous one if the replica is slow to respond, or
	 * {@code null} if the replica cannot be read
	 */
	public synchronized @Nullable R get() {
		if (!this.group.isRunning(Stage.SERVICE)) {
			return null;
		}
		try {
			if (this.call == null || (this.call.isDone() && System.nanoTime() - this.sentNanos >= INTERVAL_NANOS)) {
				this.sentNanos = System.nanoTime();
				this.call = this.group.operations().submitQuery(this.query, ReadOptions.stale());
			}
			long leftNanos = INTERVAL_NANOS - (System.nanoTime() - this.sentNanos);
			this.latest = Futures.get(this.call, leftNanos).value();
		}
		catch (TimeoutException _) {
			logger.debug("Using the previous result of " + this.query + ", because the replica has not responded yet");
		}
		catch (ExecutionException | VrException ex) {
			logger.debug("Failed to sample " + this.query, ex);
			this.latest = null;
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
		return this.latest;
	}

}
