package dev.viewstamped.internal.boot.web;

import java.io.IOException;
import java.util.Objects;

import dev.viewstamped.internal.runtime.ReplicaRuntime;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.transport.Probes;
import dev.viewstamped.internal.transport.ReplicaTransport;
import dev.viewstamped.internal.transport.SharedSecret;
import dev.viewstamped.internal.transport.http.Exchange;
import org.apache.commons.logging.Log;

import org.springframework.http.HttpHeaders;

/**
 * The peer, client and probe endpoints that other instances call, on the dedicated or the
 * application's port. Each authenticates its callers with the shared secret.
 */
public final class TransportEndpoints {

	private static final String PEER = "/peer";

	private static final String CLIENT = "/client";

	private static final Log logger = NonBlockingLog.of(TransportEndpoints.class);

	private final ReplicaRuntime runtime;

	private final boolean acceptsConnections;

	/**
	 * Create the endpoints. Without a secret or a trusted network, only probes are
	 * served.
	 */
	public TransportEndpoints(ReplicaRuntime runtime, SharedSecret secret, boolean trustedNetwork) {
		this.runtime = runtime;
		this.acceptsConnections = secret.isSet() || trustedNetwork;
		if (!secret.isSet() && trustedNetwork) {
			logger.info(
					"'vr.transport.secret' is not set: anyone who can reach this replica's port can read and change all data of this group and impersonate its members");
		}
	}

	ReplicaTransport transport() {
		return this.runtime.transport();
	}

	/**
	 * Respond to a discovery probe, or accept a WebSocket connection.
	 * @param endpoint the path of the request, below {@code vr.transport.path}
	 * @param upgrade opens a WebSocket connection
	 * @return whether there is such an endpoint
	 */
	<E extends Exception> boolean serve(String endpoint, Exchange exchange, Upgrade<E> upgrade) throws IOException, E {
		if (endpoint.equals(Probes.PATH)) {
			Probes.Response answer = this.runtime
				.answerProbe(Objects.requireNonNullElse(exchange.headers().getFirst(Probes.REQUEST_HEADER), ""));
			exchange.send(answer.status(), new HttpHeaders(), answer.body());
		}
		else if (this.acceptsConnections && (endpoint.equals(PEER) || endpoint.equals(CLIENT))) {
			upgrade.open(endpoint.equals(CLIENT));
		}
		else {
			return false;
		}
		return true;
	}

	/**
	 * Switches the connection of a request to the WebSocket protocol.
	 */
	@FunctionalInterface
	interface Upgrade<E extends Exception> {

		void open(boolean clientEndpoint) throws IOException, E;

	}

}
