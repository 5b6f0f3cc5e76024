package dev.viewstamped.internal.boot.config;

import dev.viewstamped.autoconfigure.VrProperties.Transport;

import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The path below which a replica's web server has the endpoints of the library.
 *
 * @param context the context path, which may be empty
 * @param withinContext the path of the dispatcher servlet and {@code vr.transport.path}
 */
public record TransportPath(String context, String withinContext) {

	public static TransportPath of(Environment environment, Transport transport) {
		return new TransportPath(trim(environment.getProperty("server.servlet.context-path", "")),
				trim(environment.getProperty("spring.mvc.servlet.path", "")) + transport.path());
	}

	private static String trim(String path) {
		String trimmed = StringUtils.trimTrailingCharacter(path, '/');
		return (trimmed.isEmpty() || trimmed.startsWith("/")) ? trimmed : "/" + trimmed;
	}

	public String full() {
		return this.context + this.withinContext;
	}

}
