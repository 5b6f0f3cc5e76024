package dev.viewstamped.internal.boot.actuate;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.StringUtils;

/**
 * Converts the values of an Actuator reconfiguration or recovery request to strings,
 * because Spring Boot reads an endpoint's request body as a map of strings. That map
 * cannot hold the member list, so arrays become comma-separated strings, which Spring
 * Boot converts back. Spring Boot also does not distinguish {@code null} from an absent
 * value, so {@code replicationQuorumMax} is passed as its JSON text. Unknown fields are
 * rejected here, because Spring Boot would ignore a misspelled field and carry out the
 * rest of the request.
 */
public final class ActionBody {

	public static final int MAX_BYTES = 1 << 16;

	public static final String NOT_EMPTY = "The request takes no body, and was not performed";

	/** The converter for a request that takes no body. */
	public static final ActionBody NONE = new ActionBody(List.of());

	private static final String LIMIT = "replicationQuorumMax";

	private static final Map<String, ActionBody> BY_ACTION = Map.of(VrEndpoint.RECONFIGURATION,
			new ActionBody(List.of("expectedEpoch", "members", LIMIT)), RecoveryOperation.NAME,
			new ActionBody(List.of(RecoveryOperation.GONE)));

	private final List<String> fields;

	private ActionBody(List<String> fields) {
		this.fields = fields;
	}

	/**
	 * Return the converter for an action's body, or {@code null} if it takes no body.
	 */
	public static @Nullable ActionBody of(String action) {
		return BY_ACTION.get(action);
	}

	/**
	 * Return whether a body is blank or an empty JSON object.
	 */
	public static boolean isEmpty(byte[] body) {
		String text = StringUtils.trimAllWhitespace(new String(body, StandardCharsets.UTF_8));
		return body.length <= MAX_BYTES && (text.isEmpty() || text.equals("{}"));
	}

	/**
	 * Convert the values of a JSON request body to strings.
	 * @throws RefusedException if it is too large or not valid
	 */
	public byte[] convert(byte[] body) {
		if (this.fields.isEmpty() && !isEmpty(body)) {
			throw new RefusedException(WebEndpointResponse.STATUS_BAD_REQUEST, NOT_EMPTY);
		}
		if (body.length > MAX_BYTES) {
			throw new RefusedException(WebEndpointResponse.STATUS_BAD_REQUEST,
					"The body is larger than " + MAX_BYTES + " bytes");
		}
		try {
			return withStrings(body);
		}
		catch (JacksonException _) {
			throw new RefusedException(WebEndpointResponse.STATUS_BAD_REQUEST,
					"The body is not valid JSON. Check its syntax, and send it with the header 'Content-Type: application/json'");
		}
	}

	private byte[] withStrings(byte[] body) {
		if (!(JsonMapper.shared().readTree(body) instanceof ObjectNode object)) {
			return body;
		}
		for (String field : object.propertyNames()) {
			if (!this.fields.contains(field)) {
				throw new RefusedException(GroupOperations.UNPROCESSABLE,
						"The request has the unknown field '%s'. The fields are %s"
							.formatted(GroupOperations.truncate(field), String.join(", ", this.fields)));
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
		return JsonMapper.shared().writeValueAsBytes(object);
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

	/**
	 * Thrown if a request body is too large or invalid. Holds the HTTP status to send.
	 */
	@SuppressWarnings("serial")
	public static final class RefusedException extends RuntimeException {

		private final int status;

		public RefusedException(int status, String message) {
			super(message);
			this.status = status;
		}

		public int status() {
			return this.status;
		}

		public byte[] toJson() {
			return JsonMapper.shared().writeValueAsBytes(Map.of("message", String.valueOf(getMessage())));
		}

	}

}
