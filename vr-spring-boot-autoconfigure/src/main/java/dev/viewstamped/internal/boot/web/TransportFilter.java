package dev.viewstamped.internal.boot.web;

import java.io.IOException;
import java.util.Objects;
import java.util.function.Supplier;

import dev.viewstamped.internal.transport.ReplicaTransport;
import dev.viewstamped.internal.transport.http.Exchange;
import dev.viewstamped.internal.web.ServletExchange;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.socket.server.HandshakeHandler;
import org.springframework.web.socket.server.support.WebSocketHttpRequestHandler;

/**
 * Serves the {@link TransportEndpoints} on the port of a servlet application. It precedes
 * the application's filters, so they need no security rule and touch no HTTP session. The
 * responses are marked, so that discovery can tell them from those of a release without
 * this library.
 */
public final class TransportFilter extends OncePerRequestFilter {

	private final String path;

	private final Supplier<TransportEndpoints> endpoints;

	private final HandshakeHandler handshakes;

	/**
	 * Create a filter.
	 * @param path the prefix of the endpoints within the servlet context
	 */
	public TransportFilter(String path, Supplier<TransportEndpoints> endpoints, HandshakeHandler handshakes) {
		this.path = path;
		this.endpoints = endpoints;
		this.handshakes = handshakes;
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		response.setHeader(Exchange.MARK_HEADER, "1");
		String requested = request.getServletPath() + Objects.requireNonNullElse(request.getPathInfo(), "");
		ReplicaTransport transport = this.endpoints.get().transport();
		TransportEndpoints.Upgrade<ServletException> upgrade = (
				client) -> new WebSocketHttpRequestHandler(client ? transport.clientHandler() : transport.peerHandler(),
						this.handshakes)
					.handleRequest(request, response);
		if (!requested.startsWith(this.path) || !this.endpoints.get()
			.serve(requested.substring(this.path.length()), new ServletExchange(request, response), upgrade)) {
			chain.doFilter(request, response);
		}
	}

}
