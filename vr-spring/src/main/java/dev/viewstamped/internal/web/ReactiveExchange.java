package dev.viewstamped.internal.web;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.security.Principal;
import java.util.List;
import java.util.concurrent.Executor;

import dev.viewstamped.internal.transport.http.Exchange;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Schedulers;

import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.function.ThrowingConsumer;
import org.springframework.web.server.ServerWebExchange;

/**
 * An {@link Exchange} of WebFlux. The response passes through a pipe, so its writer
 * blocks while the client is slow, and fails when the client is gone.
 */
public final class ReactiveExchange implements Exchange {

	private static final int BUFFER_BYTES = 1 << 16;

	private final ServerWebExchange exchange;

	private final @Nullable Principal user;

	private final Executor executor;

	private final MonoSink<Flux<DataBuffer>> content;

	private final Pipe pipe;

	private ReactiveExchange(ServerWebExchange exchange, @Nullable Principal user, Executor executor,
			MonoSink<Flux<DataBuffer>> content, Pipe pipe) {
		this.pipe = pipe;
		this.exchange = exchange;
		this.user = user;
		this.executor = executor;
		this.content = content;
	}

	/**
	 * Serve a request with code that blocks.
	 * @param executor runs that code and the reader of its response at the same time
	 */
	public static Mono<Void> serve(ServerWebExchange request, @Nullable Principal user, Executor executor,
			ThrowingConsumer<Exchange> handler) {
		return Mono
			.using(() -> new Reader(Pipe.open()),
					(reader) -> Mono.<Flux<DataBuffer>>create((content) -> executor.execute(
							() -> new ReactiveExchange(request, user, executor, content, reader.pipe()).run(handler)))
						.flatMap(request.getResponse()::writeWith));
	}

	private void run(ThrowingConsumer<Exchange> handler) {
		try {
			try {
				handler.acceptWithException(this);
			}
			finally {
				this.pipe.sink().close();
			}
		}
		catch (Exception | Error ex) {
			this.content.error(ex);
		}
	}

	@Override
	public String method() {
		return this.exchange.getRequest().getMethod().name();
	}

	@Override
	public HttpHeaders headers() {
		return this.exchange.getRequest().getHeaders();
	}

	@Override
	public List<String> parameters(String name) {
		return this.exchange.getRequest().getQueryParams().getOrDefault(name, List.of());
	}

	@Override
	public String remoteAddress() {
		InetSocketAddress address = this.exchange.getRequest().getRemoteAddress();
		return (address != null) ? address.getHostString() : "an unknown address";
	}

	/**
	 * Return {@code false}, because WebFlux may have taken the address from a header.
	 */
	@Override
	public boolean isAddressTrusted() {
		return false;
	}

	@Override
	public @Nullable Principal user() {
		return this.user;
	}

	@Override
	public byte[] readBody(int maxBytes) throws IOException {
		try (InputStream body = DataBufferUtils.subscriberInputStream(this.exchange.getRequest().getBody(), 1)) {
			return body.readNBytes(maxBytes);
		}
	}

	@Override
	public OutputStream respond(int status, HttpHeaders headers, boolean complete) throws IOException {
		ServerHttpResponse response = this.exchange.getResponse();
		response.setStatusCode(HttpStatusCode.valueOf(status));
		response.getHeaders().putAll(headers);
		if (!complete && DrainWebFilter.mayClose(this.exchange)) {
			response.getHeaders().setConnection("close");
		}
		this.content.success(DataBufferUtils.readByteChannel(this.pipe::source, response.bufferFactory(), BUFFER_BYTES)
			.subscribeOn(Schedulers.fromExecutor(this.executor)));
		return Channels.newOutputStream(this.pipe.sink());
	}

	/**
	 * Closes the pipe's reading end, even if the client disconnects before the response.
	 */
	private record Reader(Pipe pipe) implements AutoCloseable {

		@Override
		public void close() throws IOException {
			this.pipe.source().close();
		}

	}

}
