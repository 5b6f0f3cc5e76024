package dev.viewstamped.internal.boot.config;

import java.net.InetAddress;
import java.net.UnknownHostException;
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

	/**
	 * Return whether a process on this machine has sent the request, and does not say
	 * that it forwards it for someone else.
	 */
	public boolean isFromThisMachine() {
		if (Collections.list(this.request.getHeaderNames()).stream().anyMatch(PROXY_HEADER.asMatchPredicate())) {
			return false;
		}
		try {
			return (!mayHaveForgedAddress() || InetAddress.getByName(this.request.getLocalAddr()).isLoopbackAddress())
					&& LocalHosts.isLocal(InetAddress.getByName(this.request.getRemoteAddr()));
		}
		catch (UnknownHostException ex) {
			return false;
		}
	}

	/**
	 * Return whether Tomcat may have taken the remote address from a header, which the
	 * client could have forged.
	 */
	public boolean mayHaveForgedAddress() {
		return this.request.getAttribute(FORWARDED_ATTRIBUTE) != null;
	}

}
