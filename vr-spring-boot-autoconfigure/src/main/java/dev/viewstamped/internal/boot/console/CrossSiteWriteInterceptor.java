package dev.viewstamped.internal.boot.console;

import java.io.IOException;

import dev.viewstamped.internal.web.ServletExchange;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;

/**
 * Applies the {@link CrossSiteWritePolicy} to the {@code vr} endpoint in Spring MVC.
 */
public final class CrossSiteWriteInterceptor implements HandlerInterceptor {

	private final ExposedEndpoint endpoint;

	private final CrossSiteWritePolicy policy;

	public CrossSiteWriteInterceptor(ExposedEndpoint endpoint, @Nullable CorsConfiguration cors) {
		this.endpoint = endpoint;
		this.policy = new CrossSiteWritePolicy(cors);
	}

	@Override
	public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
			throws IOException {
		if (isForEndpoint(request) && this.policy.refuses(new ServletServerHttpRequest(request))) {
			new ServletExchange(request, response).sendMessage(HttpStatus.FORBIDDEN, CrossSiteWritePolicy.REFUSAL);
			return false;
		}
		return true;
	}

	/**
	 * Return whether a request is for the {@code vr} endpoint. This checks the handler's
	 * mapping pattern, which does not depend on how the request spells its path.
	 */
	private boolean isForEndpoint(HttpServletRequest request) {
		return request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE) instanceof String pattern
				&& (pattern + "/").startsWith(this.endpoint.path() + "/");
	}

}
