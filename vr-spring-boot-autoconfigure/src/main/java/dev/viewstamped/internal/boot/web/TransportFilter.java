package dev.viewstamped.internal.boot.web;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import dev.viewstamped.internal.runtime.ReplicaRuntime;
import dev.viewstamped.internal.transport.Probes;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Serves the endpoints that other instances use. It precedes the application's filters,
 * so they need no security rule and touch no HTTP session. Each endpoint authenticates
 * its callers with the shared secret. The responses are marked, so that discovery can
 * tell them from those of a release without this library.
 */
public final class TransportFilter extends OncePerRequestFilter {

	private final Supplier<Endpoints> endpoints;

	public TransportFilter(Supplier<Endpoints> endpoints) {
		this.endpoints = endpoints;
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		response.setHeader(Probes.MARK_HEADER, "1");
		HttpRequestHandler endpoint = this.endpoints.get()
			.byPath()
			.get(request.getServletPath() + Objects.requireNonNullElse(request.getPathInfo(), ""));
		if (endpoint != null) {
			endpoint.handleRequest(request, response);
		}
		else {
			chain.doFilter(request, response);
		}
	}

	/**
	 * Return the endpoint that answers the probes of discovery.
	 */
	public static HttpRequestHandler probeEndpoint(ReplicaRuntime runtime) {
		return (request, response) -> {
			Probes.Response answer = runtime
				.answerProbe(Objects.requireNonNullElse(request.getHeader(Probes.REQUEST_HEADER), ""));
			response.setStatus(answer.status());
			response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
			response.setContentLength(answer.body().length);
			response.getOutputStream().write(answer.body());
		};
	}

	/**
	 * The endpoints.
	 *
	 * @param byPath the endpoints by their path within the servlet context
	 */
	public record Endpoints(Map<String, HttpRequestHandler> byPath) {
	}

}
