package dev.viewstamped.internal.feature.jdbc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.util.List;

import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.autoconfigure.VrDiscovery;
import dev.viewstamped.autoconfigure.VrWebSocketAutoConfiguration;
import dev.viewstamped.jdbc.autoconfigure.VrJdbcAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Creates applications that discover only themselves, and have a JDBC arbiter.
 */
final class Applications {

	private Applications() {
	}

	static ApplicationContextRunner runner() {
		int port = freePort();
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class, VrWebSocketAutoConfiguration.class,
					VrJdbcAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withBean(VrDiscovery.class, () -> () -> List.of("127.0.0.1:" + port))
			.withPropertyValues("vr.discovery.arbiter=jdbc", "vr.discovery.min-instances=1", "vr.drain.timeout=1s",
					"vr.transport.port=" + port, "vr.address=127.0.0.1:" + port,
					"vr.transport.secret=0123456789abcdef0123456789abcdef");
	}

	private static int freePort() {
		try (ServerSocket socket = new ServerSocket(0)) {
			return socket.getLocalPort();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
