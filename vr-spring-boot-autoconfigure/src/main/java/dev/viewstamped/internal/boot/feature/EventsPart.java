package dev.viewstamped.internal.boot.feature;

import java.time.Instant;

import dev.viewstamped.Command;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.OutboxOperations;
import dev.viewstamped.internal.feature.event.OutboxOperations.CountEvents;
import dev.viewstamped.internal.feature.event.OutboxOperations.DiscardEvent;
import dev.viewstamped.internal.feature.event.OutboxOperations.DiscardEvents;
import dev.viewstamped.internal.feature.event.OutboxOperations.EventCounts;
import dev.viewstamped.internal.feature.event.OutboxOperations.ListEvents;
import dev.viewstamped.internal.feature.event.OutboxOperations.ListedEvent;
import dev.viewstamped.internal.feature.event.OutboxOperations.RetryEvent;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import dev.viewstamped.internal.support.Listing;
import dev.viewstamped.internal.support.OperatorOutcome;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Implements {@code /actuator/vr/events}.
 */
final class EventsPart extends WorkPart<String> {

	private final VrOperations operations;

	EventsPart(VrOperations operations) {
		super("event", operations);
		this.operations = operations;
	}

	/**
	 * Discard one event, or all events of the listener that the item names.
	 */
	@Override
	public WebEndpointResponse<OperationResponseBody> delete(String item) {
		if (this.operations.query(new CountEvents()).stream().map(EventCounts::listener).noneMatch(item::equals)) {
			return super.delete(item);
		}
		long total = 0;
		int count;
		do {
			count = this.operations.execute(new DiscardEvents(item));
			total += count;
		}
		while (count == DiscardEvents.MAX_EVENTS);
		return EndpointPart.messageResponse(WebEndpointResponse.STATUS_OK,
				"Discarded %s events of the listener '%s'".formatted(total, item));
	}

	@Override
	String parse(String key) {
		return OutboxOperations.checkKey(key);
	}

	@Override
	JsonObject count(VrOperations operations) {
		return new JsonObject().with("listeners",
				operations.query(new CountEvents()).stream().map(EventsPart::describe).toList());
	}

	private static JsonObject describe(EventCounts counts) {
		return new JsonObject().with("id", counts.listener())
			.with("pending", counts.pending())
			.with("parked", counts.parked())
			.with("oldest", counts.oldest(), Instant::toString)
			.with("attempts", counts.attempts());
	}

	@Override
	Listing<JsonObject> list(VrOperations operations, boolean parked, @Nullable String from, ReadRequest request) {
		Listing<ListedEvent> page = operations.query(new ListEvents(parked, from, request.showValues()));
		return new Listing<>(page.items().stream().map((event) -> describe(event, request)).toList(), page.next());
	}

	private static JsonObject describe(ListedEvent event, ReadRequest request) {
		return new JsonObject().with("key", event.key())
			.with("listener", event.listener())
			.with("id", event.id().toString())
			.with("opNumber", event.opNumber())
			.with("type", event.type())
			.with("value", request.json(event.json()))
			.with("published", event.published().toString())
			.with("attempts", event.attempts())
			.with("failure", event.failure(), (failure) -> describe(failure, request));
	}

	@Override
	Command<OperatorOutcome> retry(String key) {
		return new RetryEvent(key);
	}

	@Override
	Command<OperatorOutcome> discard(String key) {
		return new DiscardEvent(key);
	}

}
