package dev.viewstamped;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/**
 * Client API for sending commands and queries to the replica group (VR Revisited §4.1 and
 * §4.5). It works the same way on the primary, on a backup, and in an application that
 * has no replica. The methods may be called from any thread, but those that send a
 * command or query throw {@link IllegalStateException} inside a handler or a
 * {@linkplain #read(Supplier) read}.
 * <p>
 * A returned future is either already complete or completes on one of the client's
 * threads. It fails with the same exceptions that the blocking methods throw.
 * <p>
 * Methods that return a handler's result are {@link NullUnmarked}. Otherwise Kotlin would
 * null-check the result of a {@code Command<Void>} and throw an exception after the
 * command had taken effect.
 */
public interface VrOperations {

	/**
	 * Execute a command exactly once and wait for its result.
	 * @param command the command to execute
	 * @param <R> the result type
	 * @return the handler's return value
	 * @throws CommandRejectedException if the command was rejected, for example because
	 * the group is busy or the command is too large; it did not take effect
	 * @throws ReplicaUnavailableException if no primary was found in time; the command
	 * did not take effect
	 * @throws CommandOutcomeUnknownException if no usable response arrived in time; the
	 * command may have taken effect, or may still do so
	 * @throws CommandFailedException if the handler threw an exception or timed out; the
	 * replicated state is unchanged
	 */
	@NullUnmarked
	default <R extends @Nullable Object> R execute(Command<R> command) {
		return executeForResult(command).value();
	}

	/**
	 * Execute a command exactly once and wait for its result and log position.
	 * @param command the command to execute
	 * @param <R> the result type
	 * @return the handler's return value, with the command's viewstamp and a token for
	 * causal reads
	 * @throws CommandRejectedException if the command was rejected, for example because
	 * the group is busy or the command is too large; it did not take effect
	 * @throws ReplicaUnavailableException if no primary was found in time; the command
	 * did not take effect
	 * @throws CommandOutcomeUnknownException if no usable response arrived in time; the
	 * command may have taken effect, or may still do so
	 * @throws CommandFailedException if the handler threw an exception or timed out; the
	 * replicated state is unchanged
	 */
	<R extends @Nullable Object> CommandResult<R> executeForResult(Command<R> command);

	/**
	 * Submit a command for exactly-once execution, without waiting for its result.
	 * @param command the command to execute
	 * @param <R> the result type
	 * @return a future for the result, which fails with the exceptions listed for
	 * {@link #executeForResult}; cancelling it does not cancel the command
	 */
	<R extends @Nullable Object> CompletableFuture<CommandResult<R>> submit(Command<R> command);

	/**
	 * Submit a command for exactly-once execution with the given timeout, without waiting
	 * for its result.
	 * @param command the command to execute
	 * @param timeout how long to wait for a response before the outcome is reported as
	 * unknown
	 * @param <R> the result type
	 * @return a future for the result, which fails with the exceptions listed for
	 * {@link #executeForResult}; cancelling it does not cancel the command
	 */
	<R extends @Nullable Object> CompletableFuture<CommandResult<R>> submit(Command<R> command, Duration timeout);

	/**
	 * Run a query and wait for its result. The query is linearizable, unless its handler
	 * is in this application and declares another {@link ReplicatedQuery#consistency()}.
	 * @param query the query to run
	 * @param <R> the result type
	 * @return the handler's return value
	 * @throws ReplicaUnavailableException if the query could not be served in time
	 * @throws CommandRejectedException if the query was rejected, for example because the
	 * group is busy or a size limit was exceeded
	 * @throws CommandFailedException if the handler threw an exception
	 */
	@NullUnmarked
	default <R extends @Nullable Object> R query(Query<R> query) {
		return query(query, ReadOptions.linearizable());
	}

	/**
	 * Run a query with the given read consistency and wait for its result.
	 * @param query the query to run
	 * @param options the required read consistency
	 * @param <R> the result type
	 * @return the handler's return value
	 * @throws ReplicaUnavailableException if the query could not be served in time
	 * @throws CommandRejectedException if the query was rejected, for example because the
	 * group is busy or a size limit was exceeded
	 * @throws CommandFailedException if the handler threw an exception
	 */
	@NullUnmarked
	default <R extends @Nullable Object> R query(Query<R> query, ReadOptions options) {
		return queryForResult(query, options).value();
	}

	/**
	 * Run a query with the given read consistency and wait for its result, which also
	 * identifies the state that the query saw.
	 * @param query the query to run
	 * @param options the required read consistency
	 * @param <R> the result type
	 * @return the handler's return value, with a token for the state that the query saw
	 * @throws ReplicaUnavailableException if the query could not be served in time
	 * @throws CommandRejectedException if the query was rejected, for example because the
	 * group is busy or a size limit was exceeded
	 * @throws CommandFailedException if the handler threw an exception
	 */
	<R extends @Nullable Object> QueryResult<R> queryForResult(Query<R> query, ReadOptions options);

	/**
	 * Send a query without blocking.
	 * @param query the query
	 * @param options how fresh the result must be
	 * @param <R> the type of the result
	 * @return the future result
	 */
	<R extends @Nullable Object> CompletableFuture<QueryResult<R>> submitQuery(Query<R> query, ReadOptions options);

	/**
	 * <b>Experimental.</b> Run a query on all partitions of the
	 * {@linkplain PartitionedMap partitioned maps}, and wait for the partial results.
	 * Each run of the handler sees some of the partitions, and cannot use the global
	 * state. Every partition is read exactly once, at some moment during this call, even
	 * if it moves to another group meanwhile.
	 * <p>
	 * The results together are <strong>not a snapshot</strong>, so they may show half of
	 * a command that changes several groups. For a consistent result, name the partitions
	 * with {@link PartitionKey} and use {@link #query(Query)}.
	 * @param <R> the result type
	 * @param query a query without partition keys
	 * @return one or more partial results, in no particular order
	 * @throws IllegalArgumentException if the query has partition keys
	 * @throws ReplicaUnavailableException if a group could not serve the query in time
	 * @throws CommandRejectedException if the query was rejected, for example because a
	 * partition stayed locked or a size limit was exceeded
	 * @throws CommandFailedException if the handler threw an exception
	 */
	<R extends @Nullable Object> List<R> queryAll(Query<R> query);

	/**
	 * <b>Experimental.</b> Variant of {@link #queryAll} for results that do not fit into
	 * memory or into a reply. Each run of the handler sees partitions that take about 1
	 * MB together, or more if a single partition is larger. The stream is lazy: it runs
	 * the handler for one result at a time, each within
	 * {@code vr.timing.request-timeout}, and throws the exceptions of {@link #queryAll}
	 * as it is consumed. It holds no lock, and need not be closed.
	 * @param <R> the result type
	 * @param query a query without partition keys
	 * @return one or more partial results, which together cover every partition exactly
	 * once
	 * @throws IllegalArgumentException if the query has partition keys
	 */
	<R extends @Nullable Object> Stream<R> queryAllInPages(Query<R> query);

	/**
	 * Run a linearizable read on the calling thread.
	 * @param read reads replicated maps and values
	 * @param <T> the result type
	 * @return what {@code read} returned
	 * @see #read(ReadOptions, Supplier)
	 */
	@NullUnmarked
	default <T extends @Nullable Object> T read(Supplier<T> read) {
		return read(ReadOptions.linearizable(), read);
	}

	/**
	 * Run a read on the calling thread, against a snapshot of the local replica's state
	 * that has the given consistency. The read runs once, and commands go on meanwhile
	 * without affecting it. Its result is not serialized, and its exceptions propagate
	 * unchanged. It cannot change the state, or send commands or queries.
	 * <p>
	 * Inside another read or a handler, the read sees the same state as that one,
	 * whatever the options say.
	 * @param options the required read consistency
	 * @param read reads replicated maps and values, and consumes their streams before it
	 * returns
	 * @param <T> the result type
	 * @return what {@code read} returned
	 * @throws ReplicaUnavailableException if the local replica did not have a fresh
	 * enough state in time; {@code read} did not run
	 * @throws CommandRejectedException if the replica is busy; {@code read} did not run
	 * @throws IllegalStateException if this process has no replica
	 */
	@NullUnmarked
	default <T extends @Nullable Object> T read(ReadOptions options, Supplier<T> read) {
		return readForResult(options, read).value();
	}

	/**
	 * Run a read as {@link #read(ReadOptions, Supplier)} does, and also identify the
	 * state that it saw.
	 * @param options the required read consistency
	 * @param read reads replicated maps and values
	 * @param <T> the result type
	 * @return what {@code read} returned, with a token for causal reads
	 * @throws ReplicaUnavailableException if the local replica did not have a fresh
	 * enough state in time; {@code read} did not run
	 * @throws CommandRejectedException if the replica is busy; {@code read} did not run
	 * @throws IllegalStateException if this process has no replica, or if called inside a
	 * handler, whose state has no token
	 */
	<T extends @Nullable Object> QueryResult<T> readForResult(ReadOptions options, Supplier<T> read);

}
