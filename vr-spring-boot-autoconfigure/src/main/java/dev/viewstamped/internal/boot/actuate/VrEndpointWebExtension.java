package dev.viewstamped.internal.boot.actuate;

import java.util.HashMap;
import java.util.Map;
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
import org.springframework.boot.context.properties.PropertyMapper;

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
		return this.delegate.read(part, request(securityContext, from, null, Map.of()));
	}

	@ReadOperation
	public WebEndpointResponse<OperationResponseBody> item(SecurityContext securityContext, @Nullable String from,
			@Nullable Integer size, @Nullable String order, @Nullable String key, @Nullable String prefix,
			@Nullable String start, @Nullable String end, @Nullable String index, @Nullable String value,
			@Nullable String partition, @Selector(match = Selector.Match.ALL_REMAINING) String... path) {
		Map<String, String> selection = new HashMap<>();
		PropertyMapper map = PropertyMapper.get();
		map.from(order).to((text) -> selection.put("order", text));
		map.from(key).to((text) -> selection.put("key", text));
		map.from(prefix).to((text) -> selection.put("prefix", text));
		map.from(start).to((text) -> selection.put("start", text));
		map.from(end).to((text) -> selection.put("end", text));
		map.from(index).to((text) -> selection.put("index", text));
		map.from(value).to((text) -> selection.put("value", text));
		map.from(partition).to((text) -> selection.put("partition", text));
		return this.delegate.read(path, request(securityContext, from, size, selection));
	}

	private ReadRequest request(SecurityContext securityContext, @Nullable String from, @Nullable Integer size,
			Map<String, String> selection) {
		return new ReadRequest(from, size, selection, this.showValues.isShown(securityContext, this.roles));
	}

}
