package dev.viewstamped.internal.boot.config;

import dev.viewstamped.autoconfigure.VrProperties.Transport;

import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The URL path prefix of a replica's transport and operator endpoints.
 *
 * @param context the servlet context path, which may be empty
 * @param withinContext the rest of the prefix: any dispatcher servlet path, followed by
 * {@code vr.transport.path}
 */
public record TransportPath(String context, String withinContext) {

	/**
	 * Return the path on the port that the replica uses.
	 */
	public static TransportPath of(Environment environment, Transport transport) {
		return TransportPort.of(environment).own() ? new TransportPath("", transport.path())
				: ofApplication(environment, transport);
	}

	/**
	 * Return the path on the port of a servlet application.
	 */
	public static TransportPath ofApplication(Environment environment, Transport transport) {
		return new TransportPath(trim(environment.getProperty("server.servlet.context-path", "")),
				trim(environment.getProperty("spring.mvc.servlet.path", "")) + transport.path());
	}

	/**
	 * Return the transport's full URL path on the application's web server, for either
	 * Spring MVC or WebFlux.
	 */
	static String ofAnyApplication(Environment environment, Transport transport, WebStack stack) {
		return (stack == WebStack.REACTIVE)
				? trim(environment.getProperty("spring.webflux.base-path", "")) + transport.path()
				: ofApplication(environment, transport).full();
	}

	private static String trim(String path) {
		String trimmed = StringUtils.trimTrailingCharacter(path, '/');
		return (trimmed.isEmpty() || trimmed.startsWith("/")) ? trimmed : "/" + trimmed;
	}

	public String full() {
		return this.context + this.withinContext;
	}

}
