package dev.viewstamped.internal.template;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import dev.viewstamped.Command;
import dev.viewstamped.CommandResult;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.reactive.ReactiveVrOperations;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Default {@link ReactiveVrOperations} implementation.
 */
public final class ReactiveVrTemplate implements ReactiveVrOperations {

	private final VrTemplate template;

	private final ReactiveCaller caller;

	public ReactiveVrTemplate(VrTemplate template, ReactiveCaller caller) {
		this.template = template;
		this.caller = caller;
	}

	@Override
	public <R extends @Nullable Object> Mono<CommandResult<R>> executeForResult(Command<R> command) {
		return send(() -> this.template.submit(command));
	}

	@Override
	public <R> Mono<R> query(Query<R> query) {
		return queryForResult(query, this.template.readOptionsOf(query)).mapNotNull(QueryResult::value);
	}

	@Override
	public <R extends @Nullable Object> Mono<QueryResult<R>> queryForResult(Query<R> query, ReadOptions options) {
		return send(() -> this.template.submitQuery(query, options));
	}

	private <T> Mono<T> send(Callable<CompletableFuture<T>> call) {
		return this.caller.asUser(call, Mono::fromCallable)
			.flatMap((result) -> Mono.fromFuture(result, true))
			.publishOn(Schedulers.parallel());
	}

	@Override
	public <T> Mono<T> call(Callable<? extends @Nullable T> blocking) {
		return this.caller
			.<T>asUser(blocking::call, (task) -> Mono.fromCallable(task).subscribeOn(Schedulers.boundedElastic()))
			.publishOn(Schedulers.parallel());
	}

	/**
	 * Propagates a subscriber's authenticated user to the thread that makes the call.
	 */
	public interface ReactiveCaller {

		/** Propagates no user, for an application without a security framework. */
		ReactiveCaller NONE = new ReactiveCaller() {

			@Override
			public <T> Mono<T> asUser(Callable<T> task, Function<Callable<T>, Mono<T>> runner) {
				return runner.apply(task);
			}

		};

		/**
		 * Run a task with the subscriber's security context set on the task's thread.
		 * @param runner wraps the task in a {@code Mono}, and so chooses its thread
		 */
		<T> Mono<T> asUser(Callable<T> task, Function<Callable<T>, Mono<T>> runner);

	}

}
