package dev.viewstamped.internal.handler.execution;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandResult;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.VrOperations;
import org.jspecify.annotations.Nullable;

/**
 * A {@link VrOperations} that calls service replicas on the caller's thread. The first
 * replica executes commands, and all replicas apply them. Replicated time starts at the
 * Unix epoch.
 */
@SuppressWarnings("NullAway")
public final class LocalOperations implements VrOperations {

	private final List<ServiceReplica> replicas;

	private ServiceReplica queryTarget;

	private long opNumber;

	public LocalOperations(ServiceReplica... replicas) {
		this.replicas = new ArrayList<>(List.of(replicas));
		this.queryTarget = replicas[0];
	}

	/**
	 * Advance replicated time.
	 */
	public void advance(Duration time) {
		this.opNumber += time.toNanos() / 1000;
	}

	/**
	 * Route subsequent queries to the given replica.
	 */
	public void routeQueriesTo(ServiceReplica replica) {
		this.queryTarget = replica;
	}

	/**
	 * Add a replica that restores the state of the first one, as it would after a
	 * restart.
	 */
	public void add(ServiceReplica replica) {
		this.replicas.add(replica);
		replica.service().restore(this.opNumber, this.replicas.get(0).service().snapshot());
	}

	/**
	 * Execute and commit an encoded command.
	 * @return the reply for the client
	 */
	public byte[] commit(byte[] command) {
		ServiceReplica primary = this.replicas.get(0);
		byte[] entry = primary.execute(++this.opNumber, command);
		byte[] reply = primary.apply(this.opNumber, entry);
		this.replicas.stream().skip(1).forEach((backup) -> backup.apply(this.opNumber, entry));
		return reply;
	}

	@Override
	public <R extends @Nullable Object> CommandResult<R> executeForResult(Command<R> command) {
		ServiceReplica primary = this.replicas.get(0);
		byte[] reply = commit(primary.payload(command));
		return new CommandResult<>(primary.decode(command, reply), new Viewstamp(0, 0, this.opNumber), "token");
	}

	@Override
	public <R extends @Nullable Object> CompletableFuture<CommandResult<R>> submit(Command<R> command) {
		return CompletableFuture.completedFuture(command).thenApply(this::executeForResult);
	}

	@Override
	public <R extends @Nullable Object> CompletableFuture<CommandResult<R>> submit(Command<R> command,
			Duration timeout) {
		return submit(command);
	}

	@Override
	public <R extends @Nullable Object> QueryResult<R> queryForResult(Query<R> query, ReadOptions options) {
		return new QueryResult<>(this.queryTarget.query(query), this.opNumber, "token");
	}

	@Override
	public <R extends @Nullable Object> Stream<R> queryAllInPages(Query<R> query) {
		throw new UnsupportedOperationException("These operations only send commands and queries");
	}

	@Override
	public <R extends @Nullable Object> List<R> queryAll(Query<R> query) {
		throw new UnsupportedOperationException("These operations only send commands and queries");
	}

	@Override
	public <T extends @Nullable Object> QueryResult<T> readForResult(ReadOptions options, Supplier<T> read) {
		ServiceStateMachine service = this.queryTarget.service();
		return new QueryResult<>(service.maps().handlers().read(service.view(), read::get), 0, "");
	}

	@Override
	public <R extends @Nullable Object> CompletableFuture<QueryResult<R>> submitQuery(Query<R> query,
			ReadOptions options) {
		return CompletableFuture.completedFuture(queryForResult(query, options));
	}

}
