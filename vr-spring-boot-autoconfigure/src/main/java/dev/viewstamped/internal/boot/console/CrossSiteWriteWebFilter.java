package dev.viewstamped.internal.boot.console;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/**
 * Applies the {@link CrossSiteWritePolicy} to the {@code vr} endpoint of a client
 * application on WebFlux, which has no interceptors. It runs after the application's
 * filters, and matches the parsed path as the Actuator's mapping does.
 */
public final class CrossSiteWriteWebFilter implements WebFilter {

	private final SingletonSupplier<PathPattern> pattern;

	private final CrossSiteWritePolicy policy;

	public CrossSiteWriteWebFilter(ExposedEndpoint endpoint, @Nullable CorsConfiguration cors) {
		this.pattern = SingletonSupplier.of(() -> PathPatternParser.defaultInstance.parse(endpoint.path() + "/**"));
		this.policy = new CrossSiteWritePolicy(cors);
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		ServerHttpRequest request = exchange.getRequest();
		return (this.pattern.obtain().matches(request.getPath().pathWithinApplication())
				&& this.policy.refuses(request))
						? Mono.error(new ResponseStatusException(HttpStatus.FORBIDDEN, CrossSiteWritePolicy.REFUSAL))
						: chain.filter(exchange);
	}

}
