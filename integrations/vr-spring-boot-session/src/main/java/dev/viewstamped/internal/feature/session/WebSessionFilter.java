package dev.viewstamped.internal.feature.session;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.ThrottledLog;
import org.apache.commons.logging.Log;
import reactor.core.publisher.Mono;

import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * Saves the session of a WebFlux request when the request ends, fails or is cancelled.
 * WebFlux saves it only as it commits the response. That loses the changes of a stream,
 * and is too late to report a failure if the response has no content.
 */
public final class WebSessionFilter implements WebFilter, Ordered {

	private static final Log logger = NonBlockingLog.of(WebSessionFilter.class);

	private final ThrottledLog throttled = new ThrottledLog(logger, System::nanoTime);

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		WebSessionRequest request = WebSessionRequest.of(exchange);
		return request.around(chain.filter(exchange))
			.doOnCancel(() -> saveUnobserved(request).subscribe())
			.onErrorResume((ex) -> saveUnobserved(request).then(Mono.error(ex)))
			.then(request.save());
	}

	private Mono<Void> saveUnobserved(WebSessionRequest request) {
		return request.save()
			.doOnError((ex) -> this.throttled.warn(ex.getClass(),
					"Failed to save the session of a request that did not complete: " + ex, null))
			.onErrorComplete();
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE + 1;
	}

	/**
	 * Return a filter for the end of the chain, which records that the application may
	 * act on the request.
	 */
	public static WebFilter lastInChain() {
		return (exchange, chain) -> {
			WebSessionRequest.of(exchange).onHandlerReached();
			return chain.filter(exchange);
		};
	}

}
