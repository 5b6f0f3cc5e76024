package dev.viewstamped.sample.config.security;

import jakarta.servlet.http.HttpServletRequest;

import org.springframework.http.HttpMethod;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

/**
 * Matches the connections of members and clients, which the library authenticates with
 * the transport secret.
 */
class TransportMatcher implements RequestMatcher {

	private final RequestMatcher endpoints;

	TransportMatcher(String path) {
		this.endpoints = PathPatternRequestMatcher.pathPattern(HttpMethod.GET, path + "/{endpoint:peer|client}");
	}

	@Override
	public boolean matches(HttpServletRequest request) {
		return CrossSiteFilter.isWebSocket(request) && this.endpoints.matches(request);
	}

}
