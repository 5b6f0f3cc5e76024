package dev.viewstamped.internal.web;

import reactor.core.publisher.Mono;

import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * Reports the requests of a WebFlux application to a {@link ConnectionDrain}.
 */
public final class DrainWebFilter implements WebFilter, Ordered {

	private final ConnectionDrain drain;

	public DrainWebFilter(ConnectionDrain drain) {
		this.drain = drain;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		return Mono.using(
				() -> this.drain.onRequest(exchange.getRequest().getHeaders().getUpgrade() != null,
						() -> exchange.getResponse().getHeaders().setConnection("close")),
				(_) -> chain.filter(exchange), Runnable::run);
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
