package dev.viewstamped.internal.boot.web;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

import dev.viewstamped.internal.boot.config.PortTls;
import dev.viewstamped.internal.boot.config.TransportPort;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.http.Exchange;
import dev.viewstamped.internal.transport.http.PortListener;
import dev.viewstamped.internal.transport.http.SocketExchange;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.http.HttpStatus;

/**
 * Serves {@code vr.transport.port}, if the replica has such a port.
 */
public final class OwnPort implements SmartLifecycle {

	private static final Log logger = NonBlockingLog.of(OwnPort.class);

	private final ConfigurableApplicationContext context;

	private final String path;

	private final @Nullable PortTls tls;

	private final TransportEndpoints endpoints;

	private final List<Route> routes;

	private final GroupThreads threads;

	private volatile @Nullable PortListener listener;

	/**
	 * Prepare the port.
	 * @param path the prefix of all endpoints
	 * @param routes the endpoints for operators and platforms
	 */
	public OwnPort(ConfigurableApplicationContext context, String path, @Nullable PortTls tls,
			TransportEndpoints endpoints, List<Route> routes, GroupThreads threads) {
		this.context = context;
		this.path = path;
		this.tls = tls;
		this.endpoints = endpoints;
		this.routes = routes;
		this.threads = threads;
	}

	/**
	 * Open the port before the web server starts, and close it after the server stops.
	 */
	@Override
	public int getPhase() {
		return WebServerApplicationContext.START_STOP_LIFECYCLE_PHASE - 1;
	}

	@Override
	public void start() {
		TransportPort port = TransportPort.of(this.context.getEnvironment());
		if (!port.own()) {
			return;
		}
		InetAddress address = Binder.get(this.context.getEnvironment())
			.bind("server.address", InetAddress.class)
			.orElse(null);
		PortListener opened;
		try {
			opened = new PortListener(new InetSocketAddress(address, port.number()),
					(this.tls != null) ? this.tls::createEngine : null, this::serve, this.threads);
		}
		catch (IOException ex) {
			throw new StartupException("The replica cannot listen on port " + port.number() + ": " + ex.getMessage(),
					"Stop the process that uses the port, or set 'vr.transport.port' to this member's port in "
							+ "'vr.members'. Each instance on one machine needs a port of its own.",
					ex);
		}
		this.listener = opened;
		TransportPort.publish(this.context.getEnvironment(), opened.port());
		this.context.publishEvent(new Opened(this.context, opened.port()));
		logger.info("The replica listens on port " + opened.port()
				+ ((address != null) ? " of " + address.getHostAddress() : "")
				+ ((this.tls != null) ? " with TLS" : ""));
	}

	private void serve(SocketExchange exchange) throws IOException {
		if (!exchange.path().startsWith(this.path + "/")
				|| !serve(exchange.path().substring(this.path.length()), exchange)) {
			exchange.sendMessage(HttpStatus.NOT_FOUND,
					"This is the port of a replica. Apart from the group, it serves %1$s/readiness, %1$s/liveness and %1$s/operator/"
						.formatted(this.path));
		}
	}

	private boolean serve(String endpoint, SocketExchange exchange) throws IOException {
		for (Route route : this.routes) {
			if (route.serve(endpoint, exchange)) {
				return true;
			}
		}
		return this.endpoints.<IOException>serve(endpoint, exchange,
				(client) -> this.endpoints.transport().upgrade(exchange, client));
	}

	@Override
	public void stop() {
		PortListener open = this.listener;
		this.listener = null;
		try {
			if (open != null) {
				open.close();
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Failed to close the replica's port", ex);
		}
	}

	@Override
	public boolean isRunning() {
		return this.listener != null;
	}

	@Override
	public boolean isPauseable() {
		return false;
	}

	/**
	 * Serves additional endpoints on the replica's dedicated port, such as health probes.
	 */
	@FunctionalInterface
	public interface Route {

		/**
		 * Serve a request, if it is for one of these endpoints.
		 * @param path the path of the request, below {@code vr.transport.path}
		 */
		boolean serve(String path, Exchange exchange) throws IOException;

	}

	/**
	 * Published when the port is open.
	 *
	 * @param context the context of the replica
	 * @param port the number of the port
	 */
	public record Opened(ConfigurableApplicationContext context, int port) {
	}

}
