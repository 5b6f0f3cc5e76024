package dev.viewstamped.internal.boot.console;

import java.security.Principal;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

import dev.viewstamped.internal.boot.actuate.LocalOperations;
import dev.viewstamped.internal.boot.actuate.WriteAuthorization;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.web.ReactiveExchange;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.core.Ordered;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;

/**
 * Streams the backup download of the {@code vr} endpoint on WebFlux, where an Actuator
 * operation cannot access the HTTP response. This is a handler mapping rather than a
 * filter, so that all of the application's filters run first.
 */
public final class BackupHandlerMapping implements HandlerMapping, Ordered {

	private final ExposedEndpoint endpoint;

	private final WriteAuthorization authorization;

	private final ReplicaGroup group;

	private final Executor downloads;

	private final int order;

	public BackupHandlerMapping(ExposedEndpoint endpoint, WriteAuthorization authorization, ReplicaGroup group,
			int order) {
		this.endpoint = endpoint;
		this.authorization = authorization;
		this.group = group;
		// The pool needs no limit, because only one backup runs at a time and further
		// requests are refused at once
		this.downloads = group.threads().cachedPool("download");
		this.order = order;
	}

	@Override
	public int getOrder() {
		return this.order;
	}

	@Override
	public Mono<Object> getHandler(ServerWebExchange exchange) {
		ServerHttpRequest request = exchange.getRequest();
		boolean matches = request.getMethod() == HttpMethod.POST
				&& request.getPath().pathWithinApplication().value().equals(this.endpoint.path() + "/backup");
		return (matches && this.endpoint.isWritable()) ? Mono.just((WebHandler) this::handle) : Mono.empty();
	}

	private Mono<Void> handle(ServerWebExchange exchange) {
		return exchange.<Principal>getPrincipal()
			.map(User::new)
			.defaultIfEmpty(new User(null))
			.flatMap((user) -> download(exchange, user));
	}

	private Mono<Void> download(ServerWebExchange request, User user) {
		return ReactiveExchange.serve(request, user.getPrincipal(), this.downloads, (exchange) -> {
			if (this.authorization.permits(user, "POST backup")) {
				new LocalOperations(this.group).perform("backup", Map.of(), exchange);
			}
			else {
				exchange.sendMessage(HttpStatus.FORBIDDEN, WriteAuthorization.REFUSAL);
			}
		});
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
