package dev.viewstamped.internal.boot.config;

import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.WebApplicationContext;

/**
 * What serves the HTTP requests of an application.
 */
public enum WebStack {

	/** A servlet container, which is embedded or runs a WAR file. */
	SERVLET,

	/** The server of a WebFlux application. */
	REACTIVE,

	/** The mock web environment of a test, which has no port. */
	MOCK,

	/** Nothing. */
	NONE;

	static final boolean SERVER_PRESENT = ClassUtils.isPresent(
			"org.springframework.boot.web.server.context.WebServerApplicationContext", WebStack.class.getClassLoader());

	private static final String MOCK_CONTEXT = "org.springframework.mock.web.MockServletContext";

	public static WebStack of(ApplicationContext context) {
		if (context instanceof WebApplicationContext servlet) {
			// The lack of an embedded server proves nothing, because a WAR file has none
			// either
			ClassLoader loader = context.getClassLoader();
			return (ClassUtils.isPresent(MOCK_CONTEXT, loader)
					&& ClassUtils.resolveClassName(MOCK_CONTEXT, loader).isInstance(servlet.getServletContext())) ? MOCK
							: SERVLET;
		}
		if (context instanceof ReactiveWebApplicationContext) {
			return (SERVER_PRESENT && context instanceof WebServerApplicationContext) ? REACTIVE : MOCK;
		}
		return NONE;
	}

}
