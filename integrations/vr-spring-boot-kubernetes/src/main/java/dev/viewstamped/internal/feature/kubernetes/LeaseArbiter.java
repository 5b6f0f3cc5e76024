package dev.viewstamped.internal.feature.kubernetes;

import java.net.HttpURLConnection;
import java.net.http.HttpTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;

import dev.viewstamped.internal.spi.arbiter.Arbiter;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;

import org.springframework.core.NestedExceptionUtils;

/**
 * An {@link Arbiter} that keeps its text in an annotation of a Lease. The annotation
 * starts with the UID of the Lease, so that a Lease that was restored from a backup is
 * empty rather than outdated.
 */
public final class LeaseArbiter implements Arbiter, AutoCloseable {

	static final String ANNOTATION = "viewstamped.dev/claims";

	private final KubernetesClient client;

	private final Resource<Lease> resource;

	private final String description;

	/**
	 * Create an arbiter with a client of its own. It does not use HTTP/2, which would
	 * keep its connection to an API server that was lost together with the other voter.
	 */
	public LeaseArbiter(Config config, String namespace, String name, Duration timeout) {
		this.client = new KubernetesClientBuilder()
			.withConfig(new ConfigBuilder(config).withConnectionTimeout((int) timeout.toMillis())
				.withRequestTimeout((int) timeout.toMillis())
				.withRequestRetryBackoffLimit(0)
				.withHttp2Disable(true)
				.build())
			.build();
		this.resource = this.client.leases().inNamespace(namespace).withName(name);
		this.description = "Lease '%s' in the namespace '%s'".formatted(name, namespace);
	}

	@Override
	public Row read() {
		Lease lease;
		try {
			lease = this.resource.get();
		}
		catch (KubernetesClientException ex) {
			throw explain(ex);
		}
		if (lease == null) {
			throw new IllegalStateException("There is no " + this.description
					+ ". Create it, as the overlay 'two-instances' does, or set 'vr.kubernetes.lease'");
		}
		String prefix = lease.getMetadata().getUid() + "\n";
		String value = lease.getMetadata().getAnnotations().getOrDefault(ANNOTATION, "");
		return new Row(version(lease.getMetadata()), value.startsWith(prefix) ? value.substring(prefix.length()) : "");
	}

	@Override
	public boolean replace(Row expected, String text) {
		try {
			// An update replaces the whole object, and must keep what others have written
			Lease lease = this.resource.get();
			if (lease == null || !version(lease.getMetadata()).equals(expected.version())) {
				return false;
			}
			lease.getMetadata().getAnnotations().put(ANNOTATION, lease.getMetadata().getUid() + "\n" + text);
			// This sends the UID too. With only a resource version, it could revive a
			// Lease
			this.client.resource(lease).update();
			return true;
		}
		catch (KubernetesClientException ex) {
			if (ex.getCode() == HttpURLConnection.HTTP_CONFLICT) {
				return false;
			}
			throw explain(ex);
		}
	}

	private static String version(ObjectMeta metadata) {
		return metadata.getUid() + " " + metadata.getResourceVersion();
	}

	IllegalStateException explain(KubernetesClientException ex) {
		// The JDK's client closes the connection after a timeout, and sometimes reports
		// that as the timeout's cause
		Throwable cause = Stream.<Throwable>iterate(ex, Objects::nonNull, Throwable::getCause)
			.filter(HttpTimeoutException.class::isInstance)
			.findFirst()
			.orElseGet(() -> NestedExceptionUtils.getMostSpecificCause(ex));
		// A pod without a token also lacks the certificate of the API server
		boolean refused = ex.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED
				|| ex.getCode() == HttpURLConnection.HTTP_FORBIDDEN || cause instanceof GeneralSecurityException;
		String fix = refused ? ". Mount the token of a service account that may get and update it" : "";
		return new IllegalStateException("The %s cannot be used (%s)%s".formatted(this.description, cause, fix), ex);
	}

	@Override
	public void close() {
		this.client.close();
	}

}
