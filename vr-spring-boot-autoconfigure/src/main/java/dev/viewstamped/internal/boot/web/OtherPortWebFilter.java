package dev.viewstamped.internal.boot.web;

import dev.viewstamped.internal.transport.Probes;
import dev.viewstamped.internal.transport.http.Exchange;
import reactor.core.publisher.Mono;

import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * The {@link OtherPortFilter} of a WebFlux application.
 */
public final class OtherPortWebFilter implements WebFilter, Ordered {

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		if (!exchange.getRequest().getHeaders().containsHeader(Probes.REQUEST_HEADER)) {
			return chain.filter(exchange);
		}
		exchange.getResponse().getHeaders().set(Exchange.MARK_HEADER, "1");
		exchange.getResponse().setRawStatusCode(Probes.Response.OTHER_PORT);
		return exchange.getResponse().setComplete();
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
