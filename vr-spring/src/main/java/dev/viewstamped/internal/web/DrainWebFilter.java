package dev.viewstamped.internal.web;

import reactor.core.publisher.Mono;

import org.springframework.core.Ordered;
import org.springframework.http.server.reactive.AbstractServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.util.ClassUtils;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * Reports the requests of a WebFlux application to a {@link ConnectionDrain}.
 */
public final class DrainWebFilter implements WebFilter, Ordered {

	private static final boolean SERVLET_PRESENT = ClassUtils.isPresent("jakarta.servlet.Filter",
			DrainWebFilter.class.getClassLoader());

	private final ConnectionDrain drain;

	public DrainWebFilter(ConnectionDrain drain) {
		this.drain = drain;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		return Mono.using(
				() -> this.drain.onRequest(exchange.getRequest().getHeaders().getUpgrade(),
						mayClose(exchange) ? () -> exchange.getResponse().getHeaders().setConnection("close") : null),
				(_) -> chain.filter(exchange), Runnable::run);
	}

	/**
	 * Return whether a response may have {@code Connection: close}. Netty and Jetty drop
	 * that header from a response of HTTP/2, but Tomcat does not.
	 */
	static boolean mayClose(ServerWebExchange exchange) {
		ServerHttpRequest original = exchange.getRequest();
		while (original instanceof ServerHttpRequestDecorator decorator) {
			original = decorator.getDelegate();
		}
		return !SERVLET_PRESENT || !(original instanceof AbstractServerHttpRequest request)
				|| DrainFilter.isHttp1(request.getNativeRequest());
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
