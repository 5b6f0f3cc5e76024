package dev.viewstamped.internal.boot.feature;

import java.util.function.Function;

import dev.viewstamped.Command;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.actuate.GroupOperations;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import dev.viewstamped.internal.spi.log.UserText;
import dev.viewstamped.internal.support.FailedAttempt;
import dev.viewstamped.internal.support.Listing;
import dev.viewstamped.internal.support.OperatorOutcome;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * An {@link EndpointPart} for work that is pending or parked. It responds with the
 * counts, lists {@code pending} and {@code parked} items in pages, retries an item on
 * {@code POST}, and discards it on {@code DELETE}.
 *
 * @param <K> the type that identifies an item, and a position in a list
 */
abstract class WorkPart<K> implements EndpointPart {

	private final String noun;

	private final VrOperations operations;

	/**
	 * Create a new part.
	 * @param noun what an item is called in responses
	 */
	WorkPart(String noun, VrOperations operations) {
		this.noun = noun;
		this.operations = operations;
	}

	/**
	 * Parse a key.
	 * @throws IllegalArgumentException if it is malformed
	 */
	abstract K parse(String key);

	abstract JsonObject count(VrOperations operations, ReadRequest request);

	abstract Listing<JsonObject> list(VrOperations operations, boolean parked, @Nullable K from, ReadRequest request);

	abstract Command<OperatorOutcome> retry(K key);

	abstract Command<OperatorOutcome> discard(K key);

	@Override
	public WebEndpointResponse<OperationResponseBody> read(ReadRequest request) {
		return new WebEndpointResponse<>(count(this.operations, request));
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> read(String item, ReadRequest request) {
		if (!item.equals("pending") && !item.equals("parked")) {
			return EndpointPart.notFound();
		}
		String from = request.from();
		K start = (from != null) ? parseOrNull(from) : null;
		if (from != null && start == null) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
					"'from' is malformed. Use the value of 'next' from the previous page");
		}
		Listing<JsonObject> page = list(this.operations, item.equals("parked"), start, request);
		return new WebEndpointResponse<>(new JsonObject().with(this.noun + "s", page.items())
			.with("next", page.next())
			.with("hint", request.hint()));
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> write(String item) {
		return execute(item, this::retry, "will be retried", "has not failed, so it cannot be retried");
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> delete(String item) {
		return execute(item, this::discard, "was discarded", "belongs to the library, so it cannot be discarded");
	}

	private WebEndpointResponse<OperationResponseBody> execute(String item,
			Function<K, Command<OperatorOutcome>> command, String done, String notAllowed) {
		K key = parseOrNull(item);
		if (key == null) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
					"The path does not end with a value that identifies a listed " + this.noun);
		}
		String subject = "The %s %s ".formatted(this.noun, UserText.of(key));
		return switch (this.operations.execute(command.apply(key))) {
			case DONE -> EndpointPart.messageResponse(WebEndpointResponse.STATUS_OK, subject + done);
			case NOT_FOUND -> EndpointPart.messageResponse(WebEndpointResponse.STATUS_NOT_FOUND,
					subject + "is neither pending nor parked");
			case NOT_ALLOWED -> EndpointPart.messageResponse(GroupOperations.CONFLICT, subject + notAllowed);
		};
	}

	final @Nullable K parseOrNull(String key) {
		try {
			return parse(key);
		}
		catch (IllegalArgumentException _) {
			return null;
		}
	}

	static JsonObject describe(FailedAttempt failure, ReadRequest request) {
		return JsonObject.of(failure).with("message", request.text(failure.message()));
	}

}
