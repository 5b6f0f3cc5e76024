package dev.viewstamped.internal.spi.actuate;

import dev.viewstamped.VrException;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * A part of the Actuator endpoint {@code vr} with a path of its own, such as
 * {@code /actuator/vr/locks}. An operation that a part does not implement responds with
 * 404, and one that throws a {@link VrException} with 503.
 */
public interface EndpointPart {

	/**
	 * Respond to {@code GET /actuator/vr/<part>}.
	 */
	default WebEndpointResponse<OperationResponseBody> read(ReadRequest request) {
		return notFound();
	}

	/**
	 * Respond to {@code GET /actuator/vr/<part>/<item>}.
	 */
	default WebEndpointResponse<OperationResponseBody> read(String item, ReadRequest request) {
		return notFound();
	}

	/**
	 * Respond to {@code POST /actuator/vr/<part>}.
	 */
	default WebEndpointResponse<OperationResponseBody> write() {
		return notFound();
	}

	/**
	 * Respond to {@code POST /actuator/vr/<part>/<item>}.
	 */
	default WebEndpointResponse<OperationResponseBody> write(String item) {
		return notFound();
	}

	/**
	 * Respond to {@code DELETE /actuator/vr/<part>/<item>}.
	 */
	default WebEndpointResponse<OperationResponseBody> delete(String item) {
		return notFound();
	}

	/**
	 * Return whether this part works on a witness, which has none of the application's
	 * handlers and types. If not, a witness responds with 409.
	 */
	default boolean worksOnWitness() {
		return false;
	}

	static WebEndpointResponse<OperationResponseBody> notFound() {
		return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
	}

	/**
	 * Return a response whose body has only a message for the operator.
	 */
	static WebEndpointResponse<OperationResponseBody> messageResponse(int status, String message) {
		return new WebEndpointResponse<>(new JsonObject().with("message", message), status);
	}

}
