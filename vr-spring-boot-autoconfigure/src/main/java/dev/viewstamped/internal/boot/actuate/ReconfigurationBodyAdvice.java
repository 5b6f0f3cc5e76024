package dev.viewstamped.internal.boot.actuate;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

/**
 * {@link RequestBodyAdvice} that converts the values of an Actuator reconfiguration or
 * recovery request to strings, because Spring Boot reads an endpoint's request body as a
 * map of strings. That map cannot hold the member list, so arrays become comma-separated
 * strings, which Spring Boot converts back. Spring Boot also does not distinguish
 * {@code null} from an absent value, so {@code replicationQuorumMax} is passed as its
 * JSON text. It would ignore a misspelled field and carry out the rest of the request, so
 * such a request is refused here.
 */
@ControllerAdvice
@Order(Ordered.HIGHEST_PRECEDENCE)
public class ReconfigurationBodyAdvice extends RequestBodyAdviceAdapter {

	private static final String ENDPOINT_PACKAGE = "org.springframework.boot.webmvc.actuate.endpoint.";

	private static final int MAX_BODY_LENGTH = 1 << 16;

	private static final String LIMIT = "replicationQuorumMax";

	private static final Map<String, List<String>> FIELDS = Map.of(VrEndpoint.RECONFIGURATION,
			List.of("expectedEpoch", "members", LIMIT), RecoveryOperation.NAME, List.of(RecoveryOperation.GONE));

	private final JsonMapper mapper = JsonMapper.builder().build();

	@Override
	public boolean supports(MethodParameter methodParameter, Type targetType,
			Class<? extends HttpMessageConverter<?>> converterType) {
		return methodParameter.getContainingClass().getName().startsWith(ENDPOINT_PACKAGE) && !fields().isEmpty();
	}

	/**
	 * Return the fields of the current request's action, or none if it is another
	 * request.
	 */
	private static List<String> fields() {
		RequestAttributes request = RequestContextHolder.getRequestAttributes();
		return (request != null && request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE,
				RequestAttributes.SCOPE_REQUEST) instanceof Map<?, ?> variables)
						? FIELDS.getOrDefault(String.valueOf(variables.get("action")), List.of()) : List.of();
	}

	@Override
	public HttpInputMessage beforeBodyRead(HttpInputMessage inputMessage, MethodParameter parameter, Type targetType,
			Class<? extends HttpMessageConverter<?>> converterType) throws IOException {
		byte[] body = inputMessage.getBody().readNBytes(MAX_BODY_LENGTH + 1);
		if (body.length > MAX_BODY_LENGTH) {
			throw new RefusedBodyException(WebEndpointResponse.STATUS_BAD_REQUEST,
					"The body is larger than " + MAX_BODY_LENGTH + " bytes");
		}
		try {
			return new Replaced(inputMessage.getHeaders(), new ByteArrayInputStream(withStrings(body)));
		}
		catch (JacksonException ex) {
			throw new RefusedBodyException(WebEndpointResponse.STATUS_BAD_REQUEST,
					"The body is not valid JSON. Check its syntax, and send it with the header 'Content-Type: application/json'");
		}
	}

	@ExceptionHandler
	ResponseEntity<byte[]> refuse(RefusedBodyException ex) {
		return ResponseEntity.status(ex.status)
			.contentType(MediaType.APPLICATION_JSON)
			.body(this.mapper.writeValueAsBytes(this.mapper.createObjectNode().put("message", ex.getMessage())));
	}

	private byte[] withStrings(byte[] body) {
		if (!(this.mapper.readTree(body) instanceof ObjectNode object)) {
			return body;
		}
		for (String field : object.propertyNames()) {
			if (!fields().contains(field)) {
				throw new RefusedBodyException(GroupOperations.UNPROCESSABLE,
						"The request has the unknown field '%s'. The fields are %s"
							.formatted(GroupOperations.truncate(field), String.join(", ", fields())));
			}
		}
		JsonNode limit = object.get(LIMIT);
		if (limit != null && !limit.isString()) {
			object.put(LIMIT, limit.toString());
		}
		object.propertyStream().toList().forEach((property) -> {
			String joined = joined(property.getValue(), RecoveryOperation.GONE.equals(property.getKey()));
			if (joined != null) {
				object.put(property.getKey(), joined);
			}
		});
		return this.mapper.writeValueAsBytes(object);
	}

	private static @Nullable String joined(JsonNode value, boolean acceptsNumbers) {
		if (!value.isArray()) {
			return null;
		}
		StringJoiner joined = new StringJoiner(",");
		for (JsonNode element : value) {
			if (!element.isString() && !(acceptsNumbers && element.isNumber())) {
				return null;
			}
			joined.add(element.asString());
		}
		return joined.toString();
	}

	@SuppressWarnings("serial")
	static final class RefusedBodyException extends RuntimeException {

		private final int status;

		RefusedBodyException(int status, String message) {
			super(message);
			this.status = status;
		}

	}

	private record Replaced(HttpHeaders headers, InputStream body) implements HttpInputMessage {

		@Override
		public HttpHeaders getHeaders() {
			return this.headers;
		}

		@Override
		public InputStream getBody() {
			return this.body;
		}

	}

}
