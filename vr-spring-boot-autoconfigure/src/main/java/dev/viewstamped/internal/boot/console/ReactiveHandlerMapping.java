package dev.viewstamped.internal.boot.console;

import java.io.IOException;
import java.security.Principal;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;

import dev.viewstamped.internal.boot.actuate.EntryOperations;
import dev.viewstamped.internal.boot.actuate.LocalOperations;
import dev.viewstamped.internal.boot.actuate.WriteAuthorization;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.transport.http.Exchange;
import dev.viewstamped.internal.web.ReactiveExchange;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.core.Ordered;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.function.ThrowingConsumer;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;

/**
 * Serves the backup download and the {@link EntryOperations} of the {@code vr} endpoint
 * on WebFlux, where an Actuator operation cannot access the HTTP exchange. This is a
 * handler mapping rather than a filter, so that all of the application's filters run
 * first.
 */
public final class ReactiveHandlerMapping implements HandlerMapping, Ordered {

	private final ExposedEndpoint endpoint;

	private final WriteAuthorization authorization;

	private final ReplicaGroup group;

	private final EntryOperations entries;

	private final Executor threads;

	private final int order;

	public ReactiveHandlerMapping(ExposedEndpoint endpoint, WriteAuthorization authorization, ReplicaGroup group,
			EntryOperations entries, int order) {
		this.endpoint = endpoint;
		this.authorization = authorization;
		this.group = group;
		this.entries = entries;
		// The pool needs no limit, because only one backup runs at a time, the group
		// limits the calls that wait for it, and further requests are refused at once
		this.threads = group.threads().cachedPool("download");
		this.order = order;
	}

	@Override
	public int getOrder() {
		return this.order;
	}

	@Override
	public Mono<Object> getHandler(ServerWebExchange exchange) {
		ServerHttpRequest request = exchange.getRequest();
		String path = Objects.requireNonNullElse(this.endpoint.pathBelow(request.getPath()), "");
		if (path.startsWith(EntryOperations.PATH)) {
			return handler(
					(user) -> (blocking) -> this.entries.serve(path, blocking, user, this.endpoint.isWritable()));
		}
		boolean backup = request.getMethod() == HttpMethod.POST && path.equals("backup");
		return (backup && this.endpoint.isWritable()) ? handler((user) -> (blocking) -> download(user, blocking))
				: Mono.empty();
	}

	private Mono<Object> handler(Function<User, ThrowingConsumer<Exchange>> operation) {
		return Mono.just((WebHandler) (request) -> request.<Principal>getPrincipal()
			.map(User::new)
			.defaultIfEmpty(new User(null))
			.flatMap((user) -> ReactiveExchange.serve(request, user.getPrincipal(), this.threads,
					operation.apply(user))));
	}

	private void download(User user, Exchange exchange) throws IOException {
		if (this.authorization.permits(user, "POST backup")) {
			new LocalOperations(this.group).perform("backup", Map.of(), exchange);
		}
		else {
			exchange.sendMessage(HttpStatus.FORBIDDEN, WriteAuthorization.REFUSAL);
		}
	}

	/**
	 * The user of a request, with roles as the Actuator sees them on WebFlux.
	 */
	private record User(@Nullable Principal getPrincipal) implements SecurityContext {

		@Override
		public boolean isUserInRole(String role) {
			return !role.startsWith("ROLE_") && Show.WHEN_AUTHORIZED.isShown(this, Set.of("ROLE_" + role));
		}

	}

}
