package dev.viewstamped.internal.boot.config;

import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.WebApplicationContext;

/**
 * The kind of web server that serves an application's HTTP requests.
 */
public enum WebStack {

	/** A servlet container, which is embedded or runs a WAR file. */
	SERVLET,

	/** The server of a WebFlux application. */
	REACTIVE,

	/** The mock web environment of a test, which has no port. */
	MOCK,

	/** No web server, because the application is not a web application. */
	NONE;

	static final boolean SERVER_PRESENT = ClassUtils.isPresent(
			"org.springframework.boot.web.server.context.WebServerApplicationContext", WebStack.class.getClassLoader());

	private static final String MOCK_CONTEXT = "org.springframework.mock.web.MockServletContext";

	public static WebStack of(ApplicationContext context) {
		if (context instanceof WebApplicationContext servlet) {
			// Recognize a test's mock environment by its MockServletContext. The lack of
			// an embedded server would not tell it apart from a WAR deployment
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

	/**
	 * Return whether an application has a port on which other members can connect to its
	 * replica.
	 */
	public static boolean acceptsConnections(ApplicationContext context) {
		return TransportPort.of(context.getEnvironment()).own() || of(context) == SERVLET;
	}

}
