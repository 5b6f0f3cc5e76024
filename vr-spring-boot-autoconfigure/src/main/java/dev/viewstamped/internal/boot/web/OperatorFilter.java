package dev.viewstamped.internal.boot.web;

import java.io.IOException;
import java.util.Map;
import java.util.function.Supplier;

import dev.viewstamped.internal.boot.actuate.LocalOperations;
import dev.viewstamped.internal.boot.config.ReceivedRequest;
import dev.viewstamped.internal.thread.NonBlockingLog;
import jakarta.servlet.FilterChain;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Serves the {@link LocalOperations} to an operator on this machine who has the
 * {@link OperatorSecret}. It is a filter on the application's port and precedes the
 * application's filters, so that it depends neither on the Actuator's settings nor on
 * security rules and HTTP sessions, which may need a quorum.
 */
public final class OperatorFilter extends OncePerRequestFilter {

	/** The prefix of the operations, below {@code vr.transport.path}. */
	public static final String PATH = "/operator/";

	/**
	 * Hides the inherited log, which would block an operator while the output is blocked.
	 */
	private static final Log logger = NonBlockingLog.of(OperatorFilter.class);

	private static final int MAX_BODY_BYTES = 4096;

	private final OperatorSecret secret;

	private final Supplier<LocalOperations> operations;

	public OperatorFilter(OperatorSecret secret, Supplier<LocalOperations> operations) {
		this.secret = secret;
		this.operations = operations;
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws IOException {
		if (!new ReceivedRequest(request).isFromThisMachine()) {
			JsonResponses.sendMessage(response, HttpStatus.FORBIDDEN,
					"Send this request from the replica's own machine, and not through a proxy");
		}
		else if (!this.secret.matches(request.getHeader(OperatorSecret.HEADER))) {
			this.secret.writeFileIfMissing();
			logger.warn("Refused an operator on this machine, because the header " + OperatorSecret.HEADER
					+ " is missing or wrong");
			JsonResponses.sendMessage(response, HttpStatus.FORBIDDEN,
					"The header " + OperatorSecret.HEADER + " is missing or wrong. Pipe the output of `"
							+ this.secret.printCommand() + "` into `curl -H @-`");
		}
		else if (!request.getMethod().equals("POST")) {
			response.setHeader(HttpHeaders.ALLOW, "POST");
			JsonResponses.sendMessage(response, HttpStatus.METHOD_NOT_ALLOWED, "Use POST");
		}
		else {
			perform(request, response);
		}
	}

	private void perform(HttpServletRequest request, HttpServletResponse response) throws IOException {
		Map<String, Object> arguments = parse(request.getInputStream().readNBytes(MAX_BODY_BYTES + 1));
		if (arguments == null) {
			JsonResponses.sendMessage(response, HttpStatus.BAD_REQUEST,
					"The body must be empty, or a JSON object of at most " + MAX_BODY_BYTES + " bytes");
			return;
		}
		String operation = request.getRequestURI().substring(request.getRequestURI().lastIndexOf('/') + 1);
		logger.info("An operator on this machine requests '" + operation + "'");
		WebEndpointResponse<OperationResponseBody> result = this.operations.get()
			.perform(operation, arguments, new ServletRequestAttributes(request, response));
		if (result.getBody() != null) {
			JsonResponses.send(response, HttpStatus.valueOf(result.getStatus()), result.getBody());
		}
	}

	private static @Nullable Map<String, Object> parse(byte[] body) {
		if (body.length == 0) {
			return Map.of();
		}
		try {
			return (body.length > MAX_BODY_BYTES) ? null
					: JsonMapper.shared().readerForMapOf(Object.class).readValue(body);
		}
		catch (JacksonException ex) {
			return null;
		}
	}

}
