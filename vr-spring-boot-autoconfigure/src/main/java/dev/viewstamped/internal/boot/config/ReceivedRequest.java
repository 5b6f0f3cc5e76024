package dev.viewstamped.internal.boot.config;

import java.util.Collections;
import java.util.regex.Pattern;

import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;

/**
 * A request as the web server received it. Wrappers may hide the headers of a proxy, and
 * report what those say as the truth.
 *
 * @param request the request without wrappers
 */
public record ReceivedRequest(HttpServletRequest request) {

	private static final Pattern PROXY_HEADER = Pattern.compile("(?i)forwarded|x-forwarded-.*|x-real-ip|via");

	private static final String FORWARDED_ATTRIBUTE = "org.apache.tomcat.request.forwarded";

	public ReceivedRequest {
		while (request instanceof ServletRequestWrapper wrapper) {
			request = (HttpServletRequest) wrapper.getRequest();
		}
	}

	public boolean hasProxyHeader() {
		return Collections.list(this.request.getHeaderNames()).stream().anyMatch(PROXY_HEADER.asMatchPredicate());
	}

	/**
	 * Return whether Tomcat may have taken the remote address from a header, which the
	 * client could have forged.
	 */
	public boolean mayHaveForgedAddress() {
		return this.request.getAttribute(FORWARDED_ATTRIBUTE) != null;
	}

}
