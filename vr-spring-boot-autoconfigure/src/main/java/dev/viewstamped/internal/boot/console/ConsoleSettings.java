package dev.viewstamped.internal.boot.console;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.autoconfigure.VrConsoleProperties;
import dev.viewstamped.internal.web.ServletExchange;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.util.ServletRequestPathUtils;

/**
 * Serves {@code settings.json}, which tells the console's pages how to call the endpoint.
 * The file contains none of the group's data.
 */
public final class ConsoleSettings implements HttpRequestHandler {

	private static final boolean SECURITY_PRESENT = ClassUtils
		.isPresent("org.springframework.security.web.csrf.CsrfToken", ConsoleSettings.class.getClassLoader());

	private final ExposedEndpoint endpoint;

	private final VrConsoleProperties properties;

	private final boolean allowCorrections;

	public ConsoleSettings(ExposedEndpoint endpoint, VrConsoleProperties properties, boolean allowCorrections) {
		this.endpoint = endpoint;
		this.properties = properties;
		this.allowCorrections = allowCorrections;
	}

	@Override
	public void handleRequest(HttpServletRequest request, HttpServletResponse response) throws IOException {
		Map<String, Object> settings = new LinkedHashMap<>();
		String servletPath = Objects.requireNonNullElse(ServletRequestPathUtils.getServletPathPrefix(request), "");
		settings.put("endpoint", request.getContextPath() + servletPath + this.endpoint.path());
		settings.put("writable", this.endpoint.isWritable());
		if (this.allowCorrections) {
			settings.put("allowCorrections", true);
		}
		if (SECURITY_PRESENT) {
			Csrf.addToken(request, settings);
		}
		if (StringUtils.hasText(this.properties.homeUrl())) {
			settings.put("home", this.properties.homeUrl());
		}
		if (StringUtils.hasText(this.properties.notice())) {
			settings.put("notice", this.properties.notice());
		}
		new ServletExchange(request, response).sendJson(HttpStatus.OK.value(), new HttpHeaders(), settings);
	}

	/**
	 * Isolates the optional dependency on Spring Security.
	 */
	private static final class Csrf {

		static void addToken(HttpServletRequest request, Map<String, Object> settings) {
			if (request.getAttribute(CsrfToken.class.getName()) instanceof CsrfToken token) {
				settings.put("csrf", Map.of("header", token.getHeaderName(), "token", token.getToken()));
			}
		}

	}

}
