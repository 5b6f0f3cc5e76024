package dev.viewstamped.internal.spring.console;

import java.io.IOException;
import java.util.Set;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/**
 * Refuses the writes to the {@code vr} endpoint that a browser sends for a page of
 * another origin. Such a page could otherwise act with the user's credentials, or from
 * the user's place in the network. Clients other than browsers send neither of the
 * headers that are checked here.
 */
public final class CrossSiteWriteInterceptor implements HandlerInterceptor {

	private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

	private final ExposedEndpoint endpoint;

	private final @Nullable CorsConfiguration cors;

	/**
	 * Create an interceptor.
	 * @param endpoint the endpoint
	 * @param cors the origins that may use the Actuator, or {@code null} if there are
	 * none
	 */
	public CrossSiteWriteInterceptor(ExposedEndpoint endpoint, @Nullable CorsConfiguration cors) {
		this.endpoint = endpoint;
		this.cors = cors;
	}

	@Override
	public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
			throws IOException {
		if (SAFE_METHODS.contains(request.getMethod()) || !isForEndpoint(request) || isSameOrigin(request)
				|| isAllowedByCors(request)) {
			return true;
		}
		JsonResponses.sendMessage(response, HttpStatus.FORBIDDEN,
				"A page of another origin may not change the group. To allow it, "
						+ "set 'management.endpoints.web.cors.allowed-origins' and 'management.endpoints.web.cors.allowed-methods'");
		return false;
	}

	/**
	 * Check the pattern under which the handler is mapped, which does not depend on how
	 * the request spells its path.
	 */
	private boolean isForEndpoint(HttpServletRequest request) {
		Object pattern = request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE);
		return pattern != null && (pattern + "/").startsWith(this.endpoint.path() + "/");
	}

	private static boolean isSameOrigin(HttpServletRequest request) {
		String site = request.getHeader("Sec-Fetch-Site");
		if (site != null) {
			// "same-site" includes other ports and sibling domains, and "none" is the
			// user's own action
			return site.equals("same-origin") || site.equals("none");
		}
		// Browsers send Fetch Metadata only over HTTPS and to localhost
		String origin = request.getHeader(HttpHeaders.ORIGIN);
		return origin == null
				|| origin.equalsIgnoreCase(
						ServletUriComponentsBuilder.fromContextPath(request).replacePath(null).build().toUriString())
				|| origin.equalsIgnoreCase("https://" + request.getHeader(HttpHeaders.HOST));
	}

	private boolean isAllowedByCors(HttpServletRequest request) {
		return this.cors != null && this.cors.checkOrigin(request.getHeader(HttpHeaders.ORIGIN)) != null
				&& this.cors.checkHttpMethod(HttpMethod.valueOf(request.getMethod())) != null;
	}

}
