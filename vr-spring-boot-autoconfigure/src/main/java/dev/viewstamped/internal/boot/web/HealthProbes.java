package dev.viewstamped.internal.boot.web;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

import dev.viewstamped.internal.transport.http.Exchange;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/**
 * Serves liveness and readiness probes on the replica's dedicated port, for applications
 * without a web server. Responses have no details, because the callers are anonymous.
 */
public final class HealthProbes implements OwnPort.Route {

	/** Limits concurrent checks, so that hung ones leave threads for peer connections. */
	private static final int MAX_CONCURRENT = 8;

	private final Supplier<@Nullable HealthEndpoint> endpoint;

	private final Supplier<@Nullable HealthEndpointGroups> groups;

	/** Permits per health group, so that hung readiness checks do not fail liveness. */
	private final Map<String, Semaphore> running = Map.of("readiness", new Semaphore(MAX_CONCURRENT), "liveness",
			new Semaphore(MAX_CONCURRENT));

	public HealthProbes(Supplier<@Nullable HealthEndpoint> endpoint, Supplier<@Nullable HealthEndpointGroups> groups) {
		this.endpoint = endpoint;
		this.groups = groups;
	}

	@Override
	public boolean serve(String path, Exchange exchange) throws IOException {
		String name = path.substring(1);
		Semaphore permits = this.running.get(name);
		HealthEndpoint endpoint = (permits != null) ? this.endpoint.get() : null;
		HealthEndpointGroups groups = (endpoint != null) ? this.groups.get() : null;
		HealthEndpointGroup group = (groups != null) ? groups.get(name) : null;
		if (permits == null || endpoint == null || group == null) {
			return false;
		}
		if (!permits.tryAcquire()) {
			exchange.sendMessage(HttpStatus.SERVICE_UNAVAILABLE, "Too many health checks are running");
			return true;
		}
		HealthDescriptor health;
		try {
			exchange.admit();
			health = endpoint.healthForPath(name);
		}
		finally {
			permits.release();
		}
		if (health != null) {
			exchange.sendJson(group.getHttpCodeStatusMapper().getStatusCode(health.getStatus()), new HttpHeaders(),
					Map.of("status", health.getStatus().getCode()));
		}
		return health != null;
	}

}
