package dev.viewstamped.internal.boot.actuate;

import java.security.Principal;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.http.HttpStatus;
import org.springframework.util.MimeTypeUtils;
import org.springframework.util.StringUtils;

/**
 * Restricts all operations of the {@link VrEndpoint} that are not reads, including
 * backups, to the users that have one of its roles, and logs who asks for them. It is an
 * advisor, so that it covers every operation in Spring MVC, WebFlux and JMX.
 */
public final class WriteAuthorization implements OperationInvokerAdvisor {

	public static final String REFUSAL = "Backups and write operations need a user with one of the roles in 'management.endpoint.vr.roles'";

	private static final EndpointId ID = EndpointId.of("vr");

	private static final Log logger = NonBlockingLog.of(WriteAuthorization.class);

	private final Set<String> roles;

	/**
	 * Create an instance.
	 * @param roles the roles that may write. If empty, this class permits every user, and
	 * only the application's own security rules apply
	 */
	public WriteAuthorization(Set<String> roles) {
		this.roles = roles;
	}

	@Override
	public OperationInvoker apply(EndpointId endpointId, OperationType type, OperationParameters parameters,
			OperationInvoker invoker) {
		if (!ID.equals(endpointId) || type == OperationType.READ) {
			return invoker;
		}
		return (context) -> permits(
				Objects.requireNonNullElse(context.resolveArgument(SecurityContext.class), SecurityContext.NONE),
				((type == OperationType.DELETE) ? "DELETE " : "POST ") + target(parameters, context.getArguments()))
						? invoker.invoke(context) : new WebEndpointResponse<>(new JsonObject().with("message", REFUSAL),
								HttpStatus.FORBIDDEN.value(), MimeTypeUtils.APPLICATION_JSON);
	}

	private static String target(OperationParameters parameters, Map<String, Object> arguments) {
		return parameters.stream()
			.filter((parameter) -> parameter.getAnnotation(Selector.class) != null)
			.map((selector) -> arguments.get(selector.getName()))
			.map((value) -> (value instanceof String[] segments) ? String.join("/", segments) : String.valueOf(value))
			.collect(Collectors.joining("/"));
	}

	/**
	 * Decide whether a user may perform an operation, and log the decision.
	 */
	public boolean permits(SecurityContext user, String operation) {
		boolean permitted = this.roles.isEmpty() || Show.WHEN_AUTHORIZED.isShown(user, this.roles);
		String request = "'%s' for %s".formatted(printable(operation), describe(user.getPrincipal()));
		if (permitted) {
			logger.info("Performing " + request);
		}
		else {
			logger.warn("Refused " + request + ", who has none of the roles " + this.roles);
		}
		return permitted;
	}

	static String describe(@Nullable Principal user) {
		return (user != null) ? "the user '" + printable(String.valueOf(user.getName())) + "'"
				: "an unauthenticated caller";
	}

	private static String printable(String text) {
		return StringUtils.truncate(text, 200).replaceAll("\\p{Cntrl}", "?");
	}

}
