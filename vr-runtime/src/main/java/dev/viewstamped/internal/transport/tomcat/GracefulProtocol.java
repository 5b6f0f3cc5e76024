package dev.viewstamped.internal.transport.tomcat;

import org.apache.coyote.http11.Http11NioProtocol;

/**
 * Tomcat's default HTTP protocol handler with a {@link GracefulEndpoint}. Tomcat
 * instantiates this class by name.
 */
public final class GracefulProtocol extends Http11NioProtocol {

	public GracefulProtocol() {
		super(new GracefulEndpoint());
	}

}
