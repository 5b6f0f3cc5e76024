package dev.viewstamped.internal.boot.console;

import dev.viewstamped.internal.boot.actuate.ActionBody;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * Applies the {@link CrossSiteWritePolicy}, the {@link KnownParameters} and the
 * {@link ActionBody} conversion to the {@code vr} endpoint on WebFlux, which has no
 * interceptors. It matches the parsed path as the Actuator's mapping does.
 */
public final class EndpointWebFilter implements WebFilter {

	private final ExposedEndpoint endpoint;

	private final CrossSiteWritePolicy policy;

	public EndpointWebFilter(ExposedEndpoint endpoint, @Nullable CorsConfiguration cors) {
		this.endpoint = endpoint;
		this.policy = new CrossSiteWritePolicy(cors);
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		ServerHttpRequest request = exchange.getRequest();
		String path = this.endpoint.pathBelow(request.getPath());
		if (path == null) {
			return chain.filter(exchange);
		}
		if (this.policy.refuses(request)) {
			return Mono.error(new ResponseStatusException(HttpStatus.FORBIDDEN, CrossSiteWritePolicy.REFUSAL));
		}
		String method = request.getMethod().name();
		String refusal = KnownParameters.refusal(method, path, request.getQueryParams());
		if (refusal != null) {
			return refuse(exchange.getResponse(),
					new ActionBody.RefusedException(HttpStatus.BAD_REQUEST.value(), refusal));
		}
		ActionBody body = KnownParameters.takesBody(method, path) ? ActionBody.of(path) : ActionBody.NONE;
		return (body != null) ? convert(body, exchange, chain) : chain.filter(exchange);
	}

	private static Mono<Void> convert(ActionBody body, ServerWebExchange exchange, WebFilterChain chain) {
		ServerHttpResponse response = exchange.getResponse();
		Flux<DataBuffer> converted = DataBufferUtils
			.join(DataBufferUtils.takeUntilByteCount(exchange.getRequest().getBody(), ActionBody.MAX_BYTES + 1))
			.map((received) -> {
				byte[] bytes = new byte[received.readableByteCount()];
				DataBufferUtils.release(received.read(bytes));
				return body.convert(bytes);
			})
			.map(response.bufferFactory()::wrap)
			.flux();
		return converted.collectList().flatMap((buffers) -> {
			ServerHttpRequest request = new ServerHttpRequestDecorator(exchange.getRequest()) {

				@Override
				public Flux<DataBuffer> getBody() {
					return Flux.fromIterable(buffers);
				}

			};
			return chain.filter(exchange.mutate().request(request).build());
		}).onErrorResume(ActionBody.RefusedException.class, (ex) -> refuse(response, ex));
	}

	private static Mono<Void> refuse(ServerHttpResponse response, ActionBody.RefusedException refusal) {
		response.setStatusCode(HttpStatus.valueOf(refusal.status()));
		response.getHeaders().setContentType(MediaType.APPLICATION_JSON);
		return response.writeWith(Mono.just(response.bufferFactory().wrap(refusal.toJson())));
	}

}
