package dev.viewstamped.internal.boot.console;

import java.util.Map;

import dev.viewstamped.internal.boot.actuate.ConsoleUrls;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.handler.SimpleUrlHandlerMapping;
import org.springframework.web.servlet.mvc.WebContentInterceptor;

/**
 * Maps the console's URLs, and adds the security headers to all of its responses.
 */
public final class ConsoleHandlerMapping extends SimpleUrlHandlerMapping {

	private static final String PATH = ConsoleUrls.PATH;

	private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
			+ "connect-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

	public ConsoleHandlerMapping(ConsoleFiles files, ConsoleSettings settings, int order) {
		super(Map.of(PATH, (HttpRequestHandler) ConsoleHandlerMapping::redirect, PATH + "/settings.json", settings,
				PATH + "/**", files), order);
		WebContentInterceptor readOnly = new WebContentInterceptor();
		readOnly.setSupportedMethods("GET", "HEAD");
		setInterceptors(new SecurityHeaders(), readOnly);
	}

	/**
	 * Redirect to a relative location, which is also correct behind a proxy.
	 */
	private static void redirect(HttpServletRequest request, HttpServletResponse response) {
		response.setStatus(HttpStatus.FOUND.value());
		response.setHeader(HttpHeaders.LOCATION, PATH.substring(1) + "/");
	}

	private static final class SecurityHeaders implements HandlerInterceptor {

		@Override
		public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
			response.setHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY);
			response.setHeader("X-Content-Type-Options", "nosniff");
			response.setHeader("Referrer-Policy", "same-origin");
			return true;
		}

	}

}
