package dev.viewstamped.internal.boot.console;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpRequest;
import org.springframework.web.cors.CorsConfiguration;

/**
 * Refuses the writes that a browser sends for a page of another origin. Such a page could
 * otherwise act with the user's credentials, or from the user's place in the network.
 * Clients other than browsers send neither of the headers that are checked here.
 */
final class CrossSiteWritePolicy {

	static final String REFUSAL = "A page of another origin may not change the group. To allow it, "
			+ "set 'management.endpoints.web.cors.allowed-origins' and 'management.endpoints.web.cors.allowed-methods'";

	private static final Set<HttpMethod> SAFE_METHODS = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

	private final @Nullable CorsConfiguration cors;

	/**
	 * Create a policy.
	 * @param cors the origins that may use the Actuator, or {@code null} if there are
	 * none
	 */
	CrossSiteWritePolicy(@Nullable CorsConfiguration cors) {
		this.cors = cors;
	}

	boolean refuses(HttpRequest request) {
		return !SAFE_METHODS.contains(request.getMethod()) && !isSameOrigin(request) && !isAllowedByCors(request);
	}

	private static boolean isSameOrigin(HttpRequest request) {
		HttpHeaders headers = request.getHeaders();
		String site = headers.getFirst("Sec-Fetch-Site");
		if (site != null) {
			// Refuse "same-site", which includes other ports and sibling domains. Accept
			// "none", which means that the user initiated the request
			return site.equals("same-origin") || site.equals("none");
		}
		// Fall back to Origin, because browsers send Fetch Metadata only over HTTPS and
		// to localhost. Also accept https, because a proxy may have terminated TLS
		String origin = headers.getOrigin();
		return origin == null || origin.equalsIgnoreCase("https://" + headers.getFirst(HttpHeaders.HOST))
				|| origin.equalsIgnoreCase(request.getURI().getScheme() + "://" + request.getURI().getRawAuthority());
	}

	private boolean isAllowedByCors(HttpRequest request) {
		return this.cors != null && this.cors.checkOrigin(request.getHeaders().getOrigin()) != null
				&& this.cors.checkHttpMethod(request.getMethod()) != null;
	}

}
