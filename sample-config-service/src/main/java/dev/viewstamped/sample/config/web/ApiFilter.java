package dev.viewstamped.sample.config.web;

import java.io.IOException;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.servlet.HandlerExceptionResolver;

/**
 * Servlet filter that adds the API's headers to each response, and rejects paths whose
 * names would be altered by request routing.
 */
class ApiFilter extends OncePerRequestFilter {

	private final VrHeaders headers;

	private final HandlerExceptionResolver exceptions;

	ApiFilter(VrHeaders headers, HandlerExceptionResolver exceptions) {
		this.headers = headers;
		this.exceptions = exceptions;
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		this.headers.writeInitial(request, response);
		String path = request.getRequestURI();
		if (path.indexOf(';') != -1) {
			refuse("A ';' must be encoded as %3B in a key and is not allowed in a name", request, response);
		}
		else if (path.contains("//") || path.endsWith("/")) {
			refuse("A name must not be empty", request, response);
		}
		else {
			chain.doFilter(request, response);
		}
	}

	private void refuse(String detail, HttpServletRequest request, HttpServletResponse response) {
		this.exceptions.resolveException(request, response, null, ApiException.badRequest(detail));
	}

}
