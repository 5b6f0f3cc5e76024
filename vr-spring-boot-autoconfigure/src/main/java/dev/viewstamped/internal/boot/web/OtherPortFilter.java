package dev.viewstamped.internal.boot.web;

import java.io.IOException;

import dev.viewstamped.internal.transport.Probes;
import dev.viewstamped.internal.transport.http.Exchange;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Answers discovery probes on the application's port with a status that says that the
 * replica listens on a dedicated port. Otherwise an instance with a different
 * {@code vr.transport.port} could conclude that this one does not run the library, and
 * form a second group.
 */
public final class OtherPortFilter extends OncePerRequestFilter {

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		if (request.getHeader(Probes.REQUEST_HEADER) == null) {
			chain.doFilter(request, response);
			return;
		}
		response.setHeader(Exchange.MARK_HEADER, "1");
		response.setStatus(Probes.Response.OTHER_PORT);
	}

}
