package dev.viewstamped.internal.boot.web;

import java.io.IOException;

import dev.viewstamped.internal.web.ServletExchange;
import jakarta.servlet.FilterChain;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Serves the {@link OperatorEndpoint} on the port of a servlet application, before the
 * application's filters.
 */
public final class OperatorFilter extends OncePerRequestFilter {

	private final OperatorEndpoint operator;

	public OperatorFilter(OperatorEndpoint operator) {
		this.operator = operator;
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws IOException {
		String operation = request.getRequestURI().substring(request.getRequestURI().lastIndexOf('/') + 1);
		this.operator.serve(OperatorEndpoint.PATH + operation, new ServletExchange(request, response));
	}

}
