package dev.viewstamped.internal.boot.console;

import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.web.EndpointMapping;
import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.http.server.RequestPath;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/**
 * Where and how the Actuator exposes the {@code vr} endpoint over the web.
 */
public final class ExposedEndpoint {

	private static final EndpointId ID = EndpointId.of("vr");

	private final SingletonSupplier<Optional<ExposableWebEndpoint>> endpoint;

	private final SingletonSupplier<String> path;

	private final SingletonSupplier<PathPattern> pattern = SingletonSupplier
		.of(() -> PathPatternParser.defaultInstance.parse(path() + "/{*rest}"));

	/**
	 * Create an instance.
	 * @param endpoints supplies the web endpoints. It is called on first use, because
	 * endpoints may depend on Spring MVC's beans
	 * @param basePath the path below which the endpoints are mapped
	 */
	public ExposedEndpoint(Supplier<Collection<ExposableWebEndpoint>> endpoints, String basePath) {
		this.endpoint = SingletonSupplier
			.of(() -> endpoints.get().stream().filter((each) -> ID.equals(each.getEndpointId())).findFirst());
		this.path = SingletonSupplier.of(() -> new EndpointMapping(basePath)
			.createSubPath(this.endpoint.obtain().map(ExposableWebEndpoint::getRootPath).orElse(ID.toString())));
	}

	/**
	 * Return the endpoint's path within the dispatcher servlet, such as
	 * {@code /actuator/vr}.
	 */
	String path() {
		return this.path.obtain();
	}

	/**
	 * Return the decoded part of a request's path that follows the endpoint's, such as
	 * {@code maps/orders}, or {@code null} if the request is not for the endpoint.
	 */
	@Nullable String pathBelow(RequestPath request) {
		PathPattern.PathMatchInfo match = this.pattern.obtain().matchAndExtract(request.pathWithinApplication());
		return (match != null) ? match.getUriVariables().getOrDefault("rest", "").replaceFirst("/", "") : null;
	}

	/**
	 * Return whether the endpoint's access level permits write operations.
	 */
	boolean isWritable() {
		return this.endpoint.obtain()
			.stream()
			.flatMap((exposed) -> exposed.getOperations().stream())
			.anyMatch((operation) -> operation.getType() != OperationType.READ);
	}

}
