package dev.viewstamped.internal.web;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Principal;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.transport.http.Exchange;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * An {@link Exchange} of a servlet container.
 */
public record ServletExchange(HttpServletRequest request, HttpServletResponse response) implements Exchange {

	private static final String FORWARDED_ATTRIBUTE = "org.apache.tomcat.request.forwarded";

	public static Exchange of(RequestAttributes attributes) {
		ServletRequestAttributes servlet = (ServletRequestAttributes) attributes;
		return new ServletExchange(servlet.getRequest(),
				Objects.requireNonNull(servlet.getResponse(), "The request has no response"));
	}

	/**
	 * Return the request as the web server received it. Wrappers may hide a proxy's
	 * forwarding headers, and substitute their unverified values for the real ones.
	 */
	public HttpServletRequest received() {
		HttpServletRequest received = this.request;
		while (received instanceof ServletRequestWrapper wrapper) {
			received = (HttpServletRequest) wrapper.getRequest();
		}
		return received;
	}

	@Override
	public String method() {
		return this.request.getMethod();
	}

	@Override
	public HttpHeaders headers() {
		HttpHeaders headers = new HttpHeaders();
		for (String name : Collections.list(received().getHeaderNames())) {
			headers.put(name, Collections.list(received().getHeaders(name)));
		}
		return headers;
	}

	@Override
	public List<String> parameters(String name) {
		return List.of(Objects.requireNonNullElse(this.request.getParameterValues(name), new String[0]));
	}

	@Override
	public String remoteAddress() {
		return received().getRemoteAddr();
	}

	/**
	 * Return whether Tomcat may have taken the remote address from a header.
	 */
	public boolean isForwarded() {
		return received().getAttribute(FORWARDED_ATTRIBUTE) != null;
	}

	@Override
	public boolean isAddressTrusted() {
		try {
			return !isForwarded() || InetAddress.getByName(received().getLocalAddr()).isLoopbackAddress();
		}
		catch (UnknownHostException _) {
			return false;
		}
	}

	@Override
	public @Nullable Principal user() {
		return this.request.getUserPrincipal();
	}

	@Override
	public byte[] readBody(int maxBytes) throws IOException {
		return this.request.getInputStream().readNBytes(maxBytes);
	}

	@Override
	public OutputStream respond(int status, HttpHeaders headers, boolean complete) throws IOException {
		this.response.setStatus(status);
		headers.toSingleValueMap().forEach(this.response::setHeader);
		if (!complete && this.request.getProtocol().startsWith("HTTP/1")) {
			this.response.setHeader(HttpHeaders.CONNECTION, "close");
		}
		return this.response.getOutputStream();
	}

}
