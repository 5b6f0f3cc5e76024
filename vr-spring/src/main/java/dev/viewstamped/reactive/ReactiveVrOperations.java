package dev.viewstamped.reactive;

import java.util.concurrent.Callable;

import dev.viewstamped.Command;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandResult;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The counterpart of {@link VrOperations} for threads that must not block, such as those
 * of WebFlux (VR Revisited §4.1).
 * <p>
 * A call is sent when its {@code Mono} is subscribed to, and <strong>again for each
 * subscription</strong>, so {@code retry()} may repeat a command whose outcome is
 * unknown. Cancelling does not cancel a command. The handler sees the user of Spring
 * Security's {@code ReactiveSecurityContextHolder}. A {@code Mono} signals on Reactor's
 * parallel scheduler. It is empty if the result is {@code null}, and fails with the
 * exceptions that the blocking method throws.
 */
public interface ReactiveVrOperations {

	/**
	 * Execute a command exactly once.
	 * @param command the command to execute
	 * @param <R> the result type
	 * @return the handler's return value. After a {@link CommandOutcomeUnknownException},
	 * the command may have taken effect; after any other {@link VrException}, it has not
	 * @see VrOperations#execute
	 */
	default <R> Mono<R> execute(Command<R> command) {
		return executeForResult(command).mapNotNull(CommandResult::value);
	}

	/**
	 * Execute a command exactly once, and also return its log position.
	 * @param command the command to execute
	 * @param <R> the result type
	 * @return the handler's return value, with a token for causal reads
	 * @see VrOperations#executeForResult
	 */
	<R extends @Nullable Object> Mono<CommandResult<R>> executeForResult(Command<R> command);

	/**
	 * Run a query with the consistency that its handler declares, which is linearizable
	 * by default.
	 * @param query the query to run
	 * @param <R> the result type
	 * @return the handler's return value
	 * @see VrOperations#query(Query)
	 */
	<R> Mono<R> query(Query<R> query);

	/**
	 * Run a query with the given consistency.
	 * @param query the query to run
	 * @param options the required read consistency
	 * @param <R> the result type
	 * @return the handler's return value, with a token for the state that the query saw
	 * @see VrOperations#queryForResult
	 */
	<R extends @Nullable Object> Mono<QueryResult<R>> queryForResult(Query<R> query, ReadOptions options);

	/**
	 * Run code that blocks, such as the call of an annotated method, a
	 * {@linkplain VrOperations#read read} or work under a lock. It occupies a thread of
	 * Reactor's bounded elastic scheduler, which cancelling interrupts.
	 * @param blocking the code
	 * @param <T> the result type
	 * @return what the code returns or throws
	 */
	<T> Mono<T> call(Callable<? extends @Nullable T> blocking);

}
