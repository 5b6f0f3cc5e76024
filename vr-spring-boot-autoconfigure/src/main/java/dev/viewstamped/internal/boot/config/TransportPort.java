package dev.viewstamped.internal.boot.config;

import java.util.Map;

import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * The port at which the other instances reach this replica.
 *
 * @param number the port, or 0 while it is yet to be assigned
 * @param own whether the replica listens itself, instead of sharing the application's
 * port
 * @see TransportPortPostProcessor
 */
public record TransportPort(int number, boolean own) {

	public static final String PROPERTY = "vr.transport.port";

	/** The property that holds the replica's dedicated port, if it has one. */
	public static final String LOCAL_PROPERTY = "local.vr.port";

	public static TransportPort of(Environment environment) {
		Integer own = environment.getProperty(LOCAL_PROPERTY, Integer.class);
		return (own != null) ? new TransportPort(own, true) : new TransportPort(serverPort(environment), false);
	}

	public static int serverPort(Environment environment) {
		return environment.getProperty("local.server.port", Integer.class,
				environment.getProperty("server.port", Integer.class, 8080));
	}

	/**
	 * Publish the number of the replica's dedicated port in the environment.
	 */
	public static void publish(ConfigurableEnvironment environment, int number) {
		environment.getPropertySources()
			.addFirst(new MapPropertySource("vrTransportPort", Map.of(LOCAL_PROPERTY, number)));
	}

	String property() {
		return this.own ? PROPERTY : "server.port";
	}

	String describe() {
		return (this.own ? "transport port " : "server port ") + this.number;
	}

}
