package dev.viewstamped.sample.config.security;

import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Refuses requests for any host but this machine. Otherwise, a site could point its own
 * name at the loopback address (DNS rebinding), and its pages would be of the same origin
 * as the service.
 */
class LocalHostFilter extends OncePerRequestFilter {

	private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[(::|(0:){7})1]");

	private final Set<String> configuredHosts;

	private final Refusals refusals;

	LocalHostFilter(Set<String> configuredHosts, Refusals refusals) {
		this.configuredHosts = configuredHosts;
		this.refusals = refusals;
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		// The server name may come from a forwarded header, which a page can set
		String host = Placement
			.hostOf(Objects.requireNonNullElseGet(request.getHeader(HttpHeaders.HOST), request::getServerName));
		if (LOOPBACK.matcher(host).matches() || this.configuredHosts.contains(host)) {
			chain.doFilter(request, response);
		}
		else {
			this.refusals.send(HttpStatus.FORBIDDEN,
					"No users are configured, so the service only answers requests for localhost. "
							+ "Configure config.security.users, or set config.security.enabled=false",
					request, response);
		}
	}

}
