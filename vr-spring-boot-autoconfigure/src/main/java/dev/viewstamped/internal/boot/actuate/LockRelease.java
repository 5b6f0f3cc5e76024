package dev.viewstamped.internal.boot.actuate;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * An {@link EndpointPart} that can release a lock. The endpoint has an operation of its
 * own for that, because it takes query parameters.
 */
public interface LockRelease {

	/**
	 * Respond to {@link VrEndpoint#forceRelease}.
	 */
	WebEndpointResponse<OperationResponseBody> forceRelease(@Nullable String name, long fencingToken);

}
