package dev.viewstamped.internal.boot.actuate;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * An {@link EndpointPart} that can force the release of a distributed lock. This needs a
 * separate interface, because the generic delete operation takes no query parameters.
 */
public interface LockRelease {

	/**
	 * Respond to {@link VrEndpoint#forceRelease}.
	 */
	WebEndpointResponse<OperationResponseBody> forceRelease(@Nullable String name, long fencingToken);

}
