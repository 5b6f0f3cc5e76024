package dev.viewstamped.internal.boot.web;

import java.io.IOException;
import java.util.Map;
import java.util.function.Supplier;

import dev.viewstamped.internal.boot.actuate.LocalOperations;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.transport.http.Exchange;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/**
 * Serves the {@link LocalOperations} to an operator on this machine who has the
 * {@link OperatorSecret}. It depends neither on the Actuator's settings nor on security
 * rules and HTTP sessions, which may need a quorum.
 */
public final class OperatorEndpoint implements OwnPort.Route {

	/** The prefix of the operations, below {@code vr.transport.path}. */
	public static final String PATH = "/operator/";

	private static final Log logger = NonBlockingLog.of(OperatorEndpoint.class);

	private static final int MAX_BODY_BYTES = 4096;

	private final OperatorSecret secret;

	private final Supplier<LocalOperations> operations;

	public OperatorEndpoint(OperatorSecret secret, Supplier<LocalOperations> operations) {
		this.secret = secret;
		this.operations = operations;
	}

	@Override
	public boolean serve(String path, Exchange exchange) throws IOException {
		if (!path.startsWith(PATH)) {
			return false;
		}
		if (!LocalConnections.isFromThisMachine(exchange)) {
			exchange.sendMessage(HttpStatus.FORBIDDEN,
					"Send this request from the replica's own machine, and not through a proxy");
		}
		else if (!this.secret.matches(exchange.headers().getFirst(OperatorSecret.HEADER))) {
			this.secret.writeFileIfMissing();
			logger.warn("Refused an operator on this machine, because the header " + OperatorSecret.HEADER
					+ " is missing or wrong");
			exchange.sendMessage(HttpStatus.FORBIDDEN, "The header " + OperatorSecret.HEADER
					+ " is missing or wrong. Pipe the output of `" + this.secret.printCommand("")
					+ "` into `curl -H @-`. If you have set vr.transport.secret, the header must have that value");
		}
		else if (!exchange.method().equals("POST")) {
			HttpHeaders headers = new HttpHeaders();
			headers.set(HttpHeaders.ALLOW, "POST");
			exchange.sendJson(HttpStatus.METHOD_NOT_ALLOWED.value(), headers, Map.of("message", "Use POST"));
		}
		else {
			perform(path.substring(PATH.length()), exchange);
		}
		return true;
	}

	private void perform(String operation, Exchange exchange) throws IOException {
		Map<String, Object> arguments = parse(exchange.readBody(MAX_BODY_BYTES + 1));
		if (arguments == null) {
			exchange.sendMessage(HttpStatus.BAD_REQUEST,
					"The body must be empty, or a JSON object of at most " + MAX_BODY_BYTES + " bytes");
			return;
		}
		exchange.admit();
		logger.info("An operator on this machine requests '" + operation + "'");
		this.operations.get().perform(operation, arguments, exchange);
	}

	private static @Nullable Map<String, Object> parse(byte[] body) {
		if (body.length == 0) {
			return Map.of();
		}
		try {
			return (body.length > MAX_BODY_BYTES) ? null
					: JsonMapper.shared().readerForMapOf(Object.class).readValue(body);
		}
		catch (JacksonException _) {
			return null;
		}
	}

}
