package dev.viewstamped.sample.config.security;

import java.io.IOException;
import java.util.Set;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/**
 * Keeps the pages of other sites from acting through a user's browser, with the user's
 * credentials or from the user's place in the network. Other clients send none of the
 * headers that are checked here.
 */
class CrossSiteFilter extends OncePerRequestFilter {

	private final Refusals refusals;

	CrossSiteFilter(Refusals refusals) {
		this.refusals = refusals;
	}

	static boolean isWrite(HttpServletRequest request) {
		return !Set.of("GET", "HEAD", "OPTIONS").contains(request.getMethod());
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		if (isWrite(request) && !isSameOrigin(request)) {
			this.refusals.send(HttpStatus.FORBIDDEN, "A page of another origin may not change anything", request,
					response);
		}
		else {
			chain.doFilter(request, response);
		}
	}

	private static boolean isSameOrigin(HttpServletRequest request) {
		String site = request.getHeader("Sec-Fetch-Site");
		if (site != null) {
			// "same-site" includes other ports, and "none" is the user's own action
			return site.equals("same-origin") || site.equals("none");
		}
		// Browsers send that header only over HTTPS and to localhost
		String origin = request.getHeader(HttpHeaders.ORIGIN);
		return origin == null
				|| origin.equalsIgnoreCase(
						ServletUriComponentsBuilder.fromContextPath(request).replacePath(null).build().toUriString())
				|| origin.equalsIgnoreCase("https://" + request.getHeader(HttpHeaders.HOST));
	}

}
