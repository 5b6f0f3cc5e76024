package dev.viewstamped.internal.feature.event;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

import dev.viewstamped.EventContext;
import dev.viewstamped.FeedEvent;
import dev.viewstamped.internal.feature.event.Lanes.Fence;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import dev.viewstamped.internal.feature.event.Outbox.Next;
import dev.viewstamped.internal.feature.event.Outbox.StoredEvent;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.ThrottledLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * A listener with {@code ONE_INSTANCE} delivery, as the outbox sees it: how its stored
 * events are read and ordered, and which method receives them.
 */
final class OutboxListener {

	private static final Log logger = NonBlockingLog.of(OutboxDelivery.class);

	private final ThrottledLog throttled = new ThrottledLog(logger, System::nanoTime);

	private final ListenerMethod method;

	private final @Nullable TypedMap<?, ?> map;

	private final @Nullable ListenerMethod announcements;

	private final EventPublisher publisher;

	private final int group;

	/**
	 * Create a listener.
	 * @param map the map whose feed it receives, if any
	 * @param announcements the method for that feed's {@link FeedEvent}, if any
	 */
	OutboxListener(ListenerMethod method, @Nullable TypedMap<?, ?> map, @Nullable ListenerMethod announcements,
			EventPublisher publisher, int group) {
		this.method = method;
		this.map = map;
		this.announcements = announcements;
		this.publisher = publisher;
		this.group = group;
	}

	String id() {
		return this.method.id();
	}

	ListenerMethod method() {
		return this.method;
	}

	boolean hasKeys() {
		return this.map != null || this.method.orderingKey() != null;
	}

	/**
	 * Deserialize an event for the listener.
	 * @throws IllegalArgumentException if this release cannot read the event
	 */
	Object decode(Key key, StoredEvent stored) {
		Publication.Event event = stored.event();
		Assert.isTrue(FeedFormat.isOfFeed(event) == (this.map != null),
				() -> "The event was stored for another kind of listener with the ID '%s'. Give each its own 'id'"
					.formatted(id()));
		return (this.map != null) ? FeedFormat.decode(this.map, stored.opNumber(key), event)
				: this.publisher.read(this.method.eventClass(), event);
	}

	/** Return the ordering key of an event, or its {@link Fence} if it has none. */
	Object laneOf(Key key, StoredEvent stored) {
		try {
			String changedKey = (this.map != null) ? FeedFormat.keyOf(stored.event()) : null;
			if (changedKey != null || !hasKeys()) {
				return (changedKey != null) ? changedKey : Optional.empty();
			}
			Object event = decode(key, stored);
			if (this.map != null && event instanceof FeedEvent announced) {
				boolean precedesLater = this.announcements != null && announced.kind() != FeedEvent.Kind.EXISTING_ENDED;
				return precedesLater ? Fence.BARRIER : Fence.AFTER_EARLIER;
			}
			return Objects.requireNonNull(this.method.orderingKey()).in(event);
		}
		catch (RuntimeException ex) {
			this.throttled.warn(Fence.class,
					"The ordering key of the event %s cannot be read, so all later events for %s wait for it"
						.formatted(key.toText(), this),
					ex);
			return Fence.BARRIER;
		}
	}

	/** Return a key that {@link #laneOf} has returned, as the application knows it. */
	String describe(Object laneKey) {
		return String.valueOf((this.map != null) ? FeedFormat.decodeKey(this.map, (String) laneKey)
				: ((Optional<?>) laneKey).orElse(null));
	}

	/** Call the listener with one event, or with several if it takes a list. */
	void invoke(List<Next> events) throws Throwable {
		List<Object> values = events.stream().map((event) -> decode(event.key(), event.kept())).toList();
		if (this.map != null && values.getFirst() instanceof FeedEvent announced) {
			announce(announced);
			return;
		}
		List<EventContext> contexts = events.stream()
			.map((event) -> new EventContext(event.kept().opNumber(event.key()), event.kept().id(), this.group))
			.toList();
		if (this.method.takesList()) {
			this.method.invoke(values, contexts);
		}
		else {
			this.method.invoke(values.getFirst(), contexts.getFirst());
		}
	}

	private void announce(FeedEvent event) throws Throwable {
		if (event.kind() == FeedEvent.Kind.GAP) {
			logger.warn(("The feed '%s' has a gap before %s, so its receiver may differ from the map '%s'. "
					+ "To repair that, deliver the existing entries, and delete the rest after the FeedEvent at their end")
				.formatted(id(), event.since(), event.map()));
		}
		if (this.announcements != null) {
			this.announcements.invoke(event, null);
		}
	}

	@Override
	public String toString() {
		return this.method.toString();
	}

}
