package dev.viewstamped.internal.feature.event;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.feature.event.Outbox.Attempts;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import dev.viewstamped.internal.feature.event.Outbox.StoredEvent;
import dev.viewstamped.internal.spi.InternalCommandContext;
import dev.viewstamped.internal.spi.LocalQuery;
import dev.viewstamped.internal.support.FailedAttempt;
import dev.viewstamped.internal.support.Listing;
import dev.viewstamped.internal.support.OperatorOutcome;
import org.jspecify.annotations.Nullable;

/**
 * The queries and commands with which operators inspect, retry and discard the events in
 * the {@link Outbox}. Their names are declared on the message types, so that a client,
 * which does not register these handlers, can send them.
 */
public final class OutboxOperations {

	private final ReplicatedMap<Key, StoredEvent> pending;

	private final ReplicatedMap<Key, StoredEvent> parked;

	private final Consumer<String> onDiscarded;

	/**
	 * Create the handlers.
	 * @param onDiscarded called with a listener's ID by a command that discards all of
	 * its events
	 */
	OutboxOperations(Outbox outbox, Consumer<String> onDiscarded) {
		this.onDiscarded = onDiscarded;
		this.pending = outbox.events();
		this.parked = outbox.parked();
	}

	@ReplicatedQuery
	List<EventCounts> count(CountEvents query) {
		Set<String> listeners = new TreeSet<>();
		addListeners(this.pending, listeners);
		addListeners(this.parked, listeners);
		return listeners.stream().map(this::count).toList();
	}

	private static void addListeners(ReplicatedMap<Key, StoredEvent> events, Set<String> listeners) {
		Optional<Key> next = events.keys().findFirst();
		while (next.isPresent()) {
			String listener = next.get().listener();
			listeners.add(listener);
			next = events.range(Outbox.last(listener), null).keys().findFirst();
		}
	}

	private EventCounts count(String listener) {
		Optional<StoredEvent> next = this.pending.startingWith(listener).values().findFirst();
		return new EventCounts(listener, Outbox.count(this.pending, listener), Outbox.count(this.parked, listener),
				next.map(OutboxOperations::published).orElse(null), next.map(StoredEvent::usedAttempts).orElse(0));
	}

	private static Instant published(StoredEvent event) {
		return Instant.ofEpochMilli(event.publishedMillis());
	}

	@ReplicatedQuery
	Listing<ListedEvent> list(ListEvents query) {
		ReplicatedMap<Key, StoredEvent> events = query.parked() ? this.parked : this.pending;
		String from = query.from();
		return Listing.of(events.range((from != null) ? Key.parse(from) : null, null).entries(), Key::toText,
				(key, event) -> describe(key, event, query.values()), ListedEvent::json);
	}

	private static ListedEvent describe(Key key, StoredEvent stored, boolean values) {
		Attempts attempts = stored.attempts();
		FailedAttempt failure = null;
		if (attempts != null) {
			failure = values ? attempts.last() : attempts.last().withoutMessage();
		}
		return new ListedEvent(key.toText(), key.listener(), stored.id(), stored.opNumber(key), stored.event().type(),
				values ? stored.event().json() : null, published(stored), stored.usedAttempts(), failure);
	}

	/**
	 * Reset the attempts of a failed event, so that it is retried. A parked event gets a
	 * new key at the end of its listener's queue. At its old position, the
	 * acknowledgement of a later event could remove it undelivered.
	 */
	@ReplicatedCommand
	OperatorOutcome retry(RetryEvent command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		Key key = Key.parse(command.key());
		StoredEvent event = this.parked.get(key);
		if (event != null) {
			this.parked.remove(key);
			key = new Key(key.listener(), context.opNumber(), 0);
		}
		else {
			event = this.pending.get(key);
		}
		if (event == null) {
			return OperatorOutcome.NOT_FOUND;
		}
		Attempts attempts = event.attempts();
		if (attempts == null) {
			return OperatorOutcome.NOT_ALLOWED;
		}
		this.pending.put(key, event.with(new Attempts(attempts.opNumber(), 0, attempts.last())));
		return OperatorOutcome.DONE;
	}

	@ReplicatedCommand
	OperatorOutcome discard(DiscardEvent command) {
		Key key = Key.parse(command.key());
		ReplicatedMap<Key, StoredEvent> events = this.parked.containsKey(key) ? this.parked : this.pending;
		if (!events.containsKey(key)) {
			return OperatorOutcome.NOT_FOUND;
		}
		events.remove(key);
		return OperatorOutcome.DONE;
	}

	/**
	 * Discard a batch of a listener's events.
	 * @return their number
	 */
	@ReplicatedCommand
	int discardBatch(DiscardEvents command) {
		int count = 0;
		for (ReplicatedMap<Key, StoredEvent> events : List.of(this.pending, this.parked)) {
			List<Key> keys = events.startingWith(command.listener())
				.keys()
				.limit(DiscardEvents.MAX_EVENTS - count)
				.toList();
			keys.forEach(events::remove);
			count += keys.size();
		}
		if (count > 0) {
			this.onDiscarded.accept(command.listener());
		}
		return count;
	}

	/**
	 * Check the form of an event's key.
	 * @param key the key, as given by an operator
	 * @return the same key
	 * @throws IllegalArgumentException if it is malformed
	 */
	public static String checkKey(String key) {
		return Key.parse(key).toText();
	}

	/**
	 * Query for the numbers of events of each listener that has any.
	 */
	@ReplicatedName("vr.outbox.count")
	public record CountEvents() implements LocalQuery<List<EventCounts>> {

	}

	/**
	 * The numbers of events of one listener.
	 *
	 * @param listener the ID of the listener
	 * @param pending the events that wait for delivery
	 * @param parked the events that wait for an operator
	 * @param oldest when the first pending event was published, or {@code null} if there
	 * is none
	 * @param attempts the number of attempts that the first pending event has used
	 */
	public record EventCounts(String listener, long pending, long parked, @Nullable Instant oldest, int attempts) {

	}

	/**
	 * Query for a page of events, ordered by listener and then by delivery.
	 *
	 * @param parked whether to list the parked events instead of the pending ones
	 * @param from the key at which to start, or {@code null} for the first page
	 * @param values whether to include the application's data
	 */
	@ReplicatedName("vr.outbox.list")
	public record ListEvents(boolean parked, @Nullable String from,
			boolean values) implements LocalQuery<Listing<ListedEvent>> {

	}

	/**
	 * An event for one listener.
	 *
	 * @param key the key with which to retry or discard it
	 * @param listener the ID of the listener
	 * @param id the ID of the event
	 * @param opNumber the op-number of the command that published it
	 * @param type the name of the event
	 * @param json the event, or {@code null} if it was withheld
	 * @param published when it was published
	 * @param attempts the number of attempts that it has used
	 * @param failure the latest failure, if there was one
	 */
	public record ListedEvent(String key, String listener, UUID id, long opNumber, String type, @Nullable String json,
			Instant published, int attempts, @Nullable FailedAttempt failure) {

	}

	@ReplicatedName("vr.outbox.retry")
	public record RetryEvent(String key) implements Command<OperatorOutcome> {

	}

	@ReplicatedName("vr.outbox.discard")
	public record DiscardEvent(String key) implements Command<OperatorOutcome> {

	}

	/**
	 * Command that discards the oldest events of a listener, at most {@link #MAX_EVENTS}.
	 */
	@ReplicatedName("vr.outbox.discard-batch")
	public record DiscardEvents(String listener) implements Command<Integer> {

		public static final int MAX_EVENTS = 1000;

	}

}
