package dev.viewstamped.internal.boot.feature;

import java.time.Instant;
import java.util.List;
import java.util.Locale;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.actuate.GroupOperations;
import dev.viewstamped.internal.feature.event.DeliveryStatus.DescribeDeliveries;
import dev.viewstamped.internal.feature.event.DeliveryStatus.FeedStatus;
import dev.viewstamped.internal.feature.event.DeliveryStatus.LargestKey;
import dev.viewstamped.internal.feature.event.DeliveryStatus.Report;
import dev.viewstamped.internal.feature.event.Feeds.RestartFeed;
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
	 * Retry one event, or deliver the existing entries to the feed that the item names.
	 */
	@Override
	public WebEndpointResponse<OperationResponseBody> write(String item) {
		if (report().feeds().stream().map(FeedStatus::listener).noneMatch(item::equals)) {
			return super.write(item);
		}
		return (this.operations.execute(new RestartFeed(item)) == OperatorOutcome.DONE)
				? EndpointPart.messageResponse(WebEndpointResponse.STATUS_OK,
						"The feed '%s' delivers the existing entries again".formatted(item))
				: EndpointPart.messageResponse(GroupOperations.CONFLICT,
						"The feed '%s' has not started. See /actuator/vr/upgrade".formatted(item));
	}

	/** A primary that only supports protocol 1 has no feeds, and tells no keys. */
	private Report report() {
		try {
			return this.operations.query(new DescribeDeliveries(), ReadOptions.linearizable());
		}
		catch (CommandRejectedException ex) {
			if (ex.getReason() != Reason.UNKNOWN_COMMAND) {
				throw ex;
			}
			return new Report(List.of(), List.of());
		}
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
	JsonObject count(VrOperations operations, ReadRequest request) {
		Report report = report();
		return new JsonObject()
			.with("listeners",
					operations.query(new CountEvents())
						.stream()
						.map((counts) -> describe(counts, report, request))
						.toList())
			.with("feeds", report.feeds().stream().map(EventsPart::describe).toList());
	}

	private static JsonObject describe(FeedStatus feed) {
		return new JsonObject().with("id", feed.listener())
			.with("map", feed.map())
			.with("state", feed.phase().name().toLowerCase(Locale.ROOT))
			.with("existing", feed.existing(), JsonObject::of);
	}

	private static JsonObject describe(EventCounts counts, Report report, ReadRequest request) {
		LargestKey largest = report.largestKeys()
			.stream()
			.filter((key) -> key.listener().equals(counts.listener()))
			.findFirst()
			.orElse(null);
		return new JsonObject().with("id", counts.listener())
			.with("pending", counts.pending())
			.with("parked", counts.parked())
			.with("oldest", counts.oldest(), Instant::toString)
			.with("attempts", counts.attempts())
			.with("largestKey", largest,
					(key) -> new JsonObject().with("key", request.text(key.key()))
						.with("firstEvent", key.firstEvent())
						.with("events", key.events())
						.with("bytes", key.bytes()));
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
