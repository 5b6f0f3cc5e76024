package dev.viewstamped.internal.boot.actuate;

import java.util.Set;

import dev.viewstamped.internal.spi.actuate.ReadRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * {@link EndpointWebExtension @EndpointWebExtension} for the {@link VrEndpoint} that
 * decides for each user whether the application's data is shown.
 */
@EndpointWebExtension(endpoint = VrEndpoint.class)
public class VrEndpointWebExtension {

	private final VrEndpoint delegate;

	private final Show showValues;

	private final Set<String> roles;

	/**
	 * Create a new extension.
	 * @param delegate the endpoint
	 * @param showValues when to show the application's data
	 * @param roles the roles that authorize a user, or none to authorize all
	 * authenticated users
	 */
	public VrEndpointWebExtension(VrEndpoint delegate, Show showValues, Set<String> roles) {
		this.delegate = delegate;
		this.showValues = showValues;
		this.roles = roles;
	}

	@ReadOperation
	public WebEndpointResponse<OperationResponseBody> part(SecurityContext securityContext, @Selector String part,
			@Nullable String from) {
		return this.delegate.read(part, request(securityContext, from, null, null));
	}

	@ReadOperation
	public WebEndpointResponse<OperationResponseBody> item(SecurityContext securityContext, @Nullable String from,
			@Nullable Integer size, @Nullable String key,
			@Selector(match = Selector.Match.ALL_REMAINING) String... path) {
		return this.delegate.read(path, request(securityContext, from, size, key));
	}

	private ReadRequest request(SecurityContext securityContext, @Nullable String from, @Nullable Integer size,
			@Nullable String key) {
		return new ReadRequest(from, size, key, this.showValues.isShown(securityContext, this.roles));
	}

}
