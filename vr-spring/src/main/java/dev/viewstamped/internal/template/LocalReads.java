package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReadToken;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.execution.LocalSnapshot;
import dev.viewstamped.internal.handler.execution.LocalSnapshots;
import dev.viewstamped.internal.handler.execution.LocalSnapshots.Answer;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.state.SnapshotTooOldException;
import dev.viewstamped.internal.spi.CallRetry;
import dev.viewstamped.internal.thread.ThreadScopedValue;
import org.jspecify.annotations.Nullable;

/**
 * Runs code on the caller's thread against a snapshot of the local replica's state. The
 * snapshot is requested with a query, so a read has the same guarantees as a query.
 * <p>
 * A replica that lags forwards that query to the primary. The reply then tells how far
 * the log must be applied, and a second query waits for that locally.
 */
final class LocalReads {

	static final String NAME = "vr.read";

	private final LocalSnapshots snapshots;

	private final Queries queries;

	private final Duration timeout;

	/** The snapshot of the {@code VrOperations.read} that this thread is running. */
	private final ThreadScopedValue<LocalSnapshot> open = new ThreadScopedValue<>();

	LocalReads(LocalSnapshots snapshots, Queries queries, Duration timeout) {
		this.snapshots = snapshots;
		this.queries = queries;
		this.timeout = timeout;
	}

	boolean isReading() {
		return this.open.get() != null;
	}

	/**
	 * Run a read of the application, or join the one that is running on this thread.
	 * @param after the token of a causal read
	 * @param result combines the value with the position of the snapshot
	 */
	<T extends @Nullable Object, R extends @Nullable Object> R read(Consistency consistency, @Nullable ReadToken after,
			Supplier<T> read, BiFunction<T, ReadToken, R> result) {
		LocalSnapshot outer = this.open.get();
		if (outer != null) {
			return result.apply(read.get(), outer.token());
		}
		LocalSnapshot snapshot = CallRetry.call(() -> awaitSnapshot(consistency, after));
		return this.open.call(snapshot, () -> result.apply(this.snapshots.read(snapshot, read::get), snapshot.token()));
	}

	/**
	 * Run one of the library's own queries on a local snapshot. It does not reuse the
	 * snapshot of an enclosing {@code VrOperations.read}, which may be too stale for it.
	 * @return the result, or {@code null} if the local replica is behind, in which case
	 * sending the query is faster than waiting
	 */
	@SuppressWarnings({ "unchecked", "NullAway" })
	<R extends @Nullable Object> @Nullable QueryResult<R> query(Handler handler, Query<R> query,
			Consistency consistency, @Nullable ReadToken after) {
		LocalSnapshot snapshot = latest(consistency, after);
		snapshot = (snapshot != null) ? snapshot : request(handler.name(), consistency, after, this.timeout).snapshot();
		if (snapshot == null) {
			return null;
		}
		try {
			return withToken((R) this.snapshots.read(snapshot, () -> handler.invoke(query, null)), snapshot.token());
		}
		catch (Error | SnapshotTooOldException ex) {
			throw ex;
		}
		catch (Throwable ex) {
			throw new CommandFailedException("failure", "The query '%s' failed".formatted(handler.name()), ex);
		}
	}

	static <T extends @Nullable Object> QueryResult<T> withToken(T value, ReadToken token) {
		return new QueryResult<>(value, token.opNumber(), token.encode());
	}

	private LocalSnapshot awaitSnapshot(Consistency consistency, @Nullable ReadToken after) {
		LocalSnapshot snapshot = latest(consistency, after);
		if (snapshot != null) {
			return snapshot;
		}
		long startNanos = System.nanoTime();
		Answer answer = request(NAME, consistency, after, this.timeout);
		ReadToken required = answer.token();
		while ((snapshot = answer.snapshot()) == null) {
			// Wait for the local replica to catch up. Use a STALE query, because a
			// lagging replica would forward any other kind to the primary
			answer = request(NAME, Consistency.STALE, required,
					this.timeout.minusNanos(System.nanoTime() - startNanos));
		}
		if (!snapshot.token().groupId().equals(required.groupId())) {
			throw new ReplicaUnavailableException("The replica moved to another group during the read");
		}
		return snapshot;
	}

	/**
	 * Return the latest local snapshot if it is recent enough for the read, or null.
	 */
	private @Nullable LocalSnapshot latest(Consistency consistency, @Nullable ReadToken after) {
		LocalSnapshot latest = this.snapshots.latest();
		if (latest == null || after == null) {
			return (consistency == Consistency.STALE) ? latest : null;
		}
		boolean comparable = after.groupId().equals(latest.token().groupId()) || after.equals(ReadToken.NOTHING_SEEN);
		return (comparable && !after.isAfter(latest.token())) ? latest : null;
	}

	private Answer request(String name, Consistency consistency, @Nullable ReadToken after, Duration remaining) {
		return this.snapshots.request((query) -> this.queries.send(name, query, consistency, after, remaining));
	}

	/**
	 * Sends a query and waits for its reply.
	 */
	@FunctionalInterface
	interface Queries {

		/**
		 * Send a query.
		 * @param name the name under which the call is measured
		 * @param after the position that the replica must have reached
		 */
		QueryReply send(String name, byte[] query, Consistency consistency, @Nullable ReadToken after,
				Duration timeout);

	}

}
