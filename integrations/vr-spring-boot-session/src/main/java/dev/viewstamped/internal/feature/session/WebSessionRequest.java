package dev.viewstamped.internal.feature.session;

import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.Command;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandResult;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.spi.Causes;
import dev.viewstamped.internal.spi.web.Problem;
import dev.viewstamped.internal.spi.web.SessionFailures;
import dev.viewstamped.session.ReplicatedSession;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebSession;

/**
 * The state of the sessions of one WebFlux request, which the repository finds in the
 * Reactor context. It records failures, so that the request waits for an unavailable
 * group only once.
 */
public final class WebSessionRequest implements SessionFailures {

	private final Set<ReplicatedSession> found = ConcurrentHashMap.newKeySet();

	private final Set<String> savedIds = ConcurrentHashMap.newKeySet();

	private volatile @Nullable WebSession session;

	private volatile @Nullable VrException failure;

	private volatile boolean writeFailed;

	private volatile boolean handlerReached;

	static WebSessionRequest of(ServerWebExchange exchange) {
		return (WebSessionRequest) exchange.getAttributes().computeIfAbsent(ATTRIBUTE, (_) -> new WebSessionRequest());
	}

	/**
	 * Pass the request in the Reactor context to a call. Outside a request, each call
	 * gets a new, empty instance.
	 */
	public static <T> Mono<T> with(Function<WebSessionRequest, Mono<T>> call) {
		return Mono.deferContextual((context) -> call
			.apply(context.<WebSessionRequest>getOrEmpty(WebSessionRequest.class).orElseGet(WebSessionRequest::new)));
	}

	/**
	 * Put this request into the Reactor context of a {@code Mono}.
	 */
	<T> Mono<T> around(Mono<T> calls) {
		return calls.contextWrite((context) -> context.put(WebSessionRequest.class, this));
	}

	/**
	 * Call the group, unless an earlier call for this request timed out.
	 */
	public <T> Mono<T> send(Mono<T> call) {
		VrException earlier = this.failure;
		if (earlier instanceof ReplicaUnavailableException || earlier instanceof CommandOutcomeUnknownException) {
			return Mono.error(earlier);
		}
		return call.doOnError(VrException.class, (ex) -> this.failure = ex);
	}

	public Mono<Void> write(Mono<Void> call) {
		return send(call).doOnError((_) -> this.writeFailed = true);
	}

	public static <R> Mono<R> execute(VrOperations vr, Command<R> command) {
		return with((request) -> request.send(call(() -> vr.submit(command)).mapNotNull(CommandResult::value)));
	}

	public static <R> Mono<R> query(VrOperations vr, Query<R> query) {
		return with((request) -> request
			.send(call(() -> vr.submitQuery(query, ReadOptions.lease())).mapNotNull(QueryResult::value)));
	}

	/**
	 * Adapt a call to a {@code Mono} that signals on Reactor's parallel scheduler,
	 * because application code must not run on the library's threads.
	 */
	public static <T> Mono<T> call(Supplier<CompletableFuture<T>> call) {
		return Mono.fromFuture(call, true).publishOn(Schedulers.parallel());
	}

	public @Nullable WebSession own(String id) {
		WebSession own = this.session;
		return (own != null && own.getId().equals(id)) ? own : null;
	}

	public void onFound(ReplicatedSession session) {
		this.found.add(session);
	}

	/**
	 * Return the key of a session that this request has loaded, which identifies it even
	 * if a concurrent request has changed its ID.
	 */
	public @Nullable UUID keyOf(String id) {
		return this.found.stream()
			.filter((session) -> session.getId().equals(id))
			.map(ReplicatedSession::key)
			.findFirst()
			.orElse(null);
	}

	public void onSaved(String id) {
		this.savedIds.add(id);
	}

	boolean hasSaved(String id) {
		return this.savedIds.contains(id);
	}

	void setSession(WebSession session) {
		this.session = session;
	}

	/**
	 * Save the request's own session if it has one. After a failure, another attempt
	 * would only break the error response.
	 */
	Mono<Void> save() {
		return around(Mono.defer(() -> {
			WebSession own = this.session;
			return (own != null && (own.isStarted() || hasSaved(own.getId())) && !own.isExpired()
					&& this.failure == null && !this.writeFailed) ? own.save() : Mono.empty();
		}));
	}

	void onHandlerReached() {
		this.handlerReached = true;
	}

	@Override
	public @Nullable VrException findGroupFailure(Throwable thrown) {
		return Causes.first(thrown, (cause) -> (cause == this.failure) ? this.failure : null);
	}

	@Override
	public Problem problemOf(VrException failure) {
		return SessionProblem.of(failure, this.writeFailed, this.handlerReached);
	}

}
