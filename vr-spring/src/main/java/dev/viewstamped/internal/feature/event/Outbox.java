package dev.viewstamped.internal.feature.event;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.handler.execution.CallContext;
import dev.viewstamped.internal.handler.execution.OutboxShare;
import dev.viewstamped.internal.spi.InternalCommandContext;
import dev.viewstamped.internal.spi.LocalQuery;
import dev.viewstamped.internal.support.FailedAttempt;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Transactional outbox in the replicated state. Retains published events until they are
 * acknowledged, which provides at-least-once delivery to a listener on one instance.
 * <p>
 * The failed attempts are part of the event's entry. An event that has used its attempts
 * moves to the parked events.
 */
final class Outbox {

	private static final int MAX_BATCH_SIZE = 100;

	/**
	 * The size at which a batch of events ends, measured in characters of JSON, because
	 * query results are limited in size.
	 */
	private static final int MAX_BATCH_CHARACTERS = 1 << 20;

	/** The approximate size of an event in the outbox, without its JSON. */
	private static final int STORED_EVENT_BYTES = 256;

	private static final int MAX_EVENTS_WITHOUT_BACKLOG = 500;

	private final ReplicatedMap<Key, StoredEvent> events;

	private final ReplicatedMap<Key, StoredEvent> parked;

	private final int maxParked;

	Outbox(ReplicatedState state, int maxParked) {
		this.events = state.map(OutboxShare.MAP, Key.class, StoredEvent.class);
		this.parked = state.map("vr.outbox.parked", Key.class, StoredEvent.class);
		this.maxParked = maxParked;
	}

	ReplicatedMap<Key, StoredEvent> parked() {
		return this.parked;
	}

	ReplicatedMap<Key, StoredEvent> events() {
		return this.events;
	}

	/**
	 * Store an event that the current command publishes.
	 * @param listener the ID of the listener to deliver it to
	 */
	void store(String listener, CallContext command, Publication publication, int index) {
		Publication.Event event = publication.events().get(index);
		command.outboxShare().beforeStoring(listener, (maxBytes) -> backlog(listener, maxBytes));
		this.events.put(new Key(listener, publication.opNumber(), index), new StoredEvent(
				EventPublisher.idOf(publication, index), event, command.time().toEpochMilli(), command.cause(), null));
	}

	/**
	 * Return the events of a listener as a fraction of the given size, or of the number
	 * that is too large to add up. Counting stops above 1.
	 */
	private double backlog(String listener, long maxBytes) {
		double fraction = 0;
		long bytes = 0;
		int count = 0;
		for (ReplicatedMap<Key, StoredEvent> map : List.of(this.events, this.parked)) {
			Iterator<StoredEvent> stored = map.startingWith(listener).values().iterator();
			while (fraction <= 1 && stored.hasNext()) {
				bytes += (long) STORED_EVENT_BYTES + stored.next().event().json().length();
				count++;
				fraction = Math.max((double) bytes / maxBytes, (double) count / MAX_EVENTS_WITHOUT_BACKLOG);
			}
		}
		return fraction;
	}

	/**
	 * Return the next batch of events for a listener.
	 * @param query the listener and the position after which to start
	 * @return the events, in publication order
	 */
	@ReplicatedQuery("vr.outbox.next")
	List<Next> next(FindNext query) {
		Key after = query.after();
		Iterator<Map.Entry<Key, StoredEvent>> entries = this.events
			.range(new Key(after.listener(), after.opNumber(), after.index() + 1), last(after.listener()))
			.entries()
			.iterator();
		List<Next> next = new ArrayList<>();
		int characters = 0;
		while (next.size() < MAX_BATCH_SIZE && characters < MAX_BATCH_CHARACTERS && entries.hasNext()) {
			Map.Entry<Key, StoredEvent> entry = entries.next();
			next.add(new Next(entry.getKey(), entry.getValue()));
			characters += entry.getValue().event().json().length();
		}
		return next;
	}

	/**
	 * Record a failed attempt, and park the event if that was its last one. Repeating the
	 * command is harmless.
	 * @return what became of the event
	 */
	@ReplicatedCommand("vr.outbox.failed")
	Consequence failed(Failed command, CommandContext context) {
		Key key = command.key();
		StoredEvent event = this.events.get(key);
		if (event == null) {
			return this.parked.containsKey(key) ? Consequence.PARKED : Consequence.GONE;
		}
		// Exempt from the state quota, because the growth is bounded: a failure is stored
		// only with parked events and with a limited number of each listener's pending
		// ones
		InternalCommandContext.of(context).exemptFromQuota();
		StoredEvent failed = event.with(new Attempts(event.opNumber(key), command.attempt(),
				new FailedAttempt(context.time(), command.code(), command.message())));
		Consequence consequence = command.last() ? afterLastAttempt(key.listener()) : Consequence.WAITING;
		if (consequence == Consequence.PARKED) {
			this.events.remove(key);
			this.parked.put(key, failed);
		}
		else {
			this.events.put(key, failed);
		}
		return consequence;
	}

	private Consequence afterLastAttempt(String listener) {
		return (count(this.parked, listener) < this.maxParked) ? Consequence.PARKED : Consequence.TOO_MANY_PARKED;
	}

	static long count(ReplicatedMap<Key, StoredEvent> events, String listener) {
		return events.startingWith(listener).keys().count();
	}

	/**
	 * Remove the events that a listener has handled.
	 * @param command the listener and the last event that it handled
	 */
	@ReplicatedCommand("vr.outbox.handled")
	void handled(Handled command) {
		Key upTo = command.upTo();
		this.events.range(first(upTo.listener()), new Key(upTo.listener(), upTo.opNumber(), upTo.index() + 1))
			.entries()
			.map(Map.Entry::getKey)
			.toList()
			.forEach(this.events::remove);
	}

	/**
	 * Return a key that sorts before all events for the given listener.
	 */
	static Key first(String listener) {
		return new Key(listener, 0, 0);
	}

	/**
	 * Return a key that sorts after all events for the given listener.
	 */
	static Key last(String listener) {
		return new Key(listener, Long.MAX_VALUE, 0);
	}

	/**
	 * The key of an event in the outbox.
	 *
	 * @param listener the ID of the listener to deliver the event to
	 * @param opNumber the op-number of the command that added the event
	 * @param index the index of the event among those that the command published
	 */
	record Key(String listener, long opNumber, int index) {

		private static final Pattern TEXT = Pattern.compile("(\\d{1,18})-(\\d{1,9})-([\\w-]+)");

		/**
		 * Parse the result of {@link #toText()}.
		 * @throws IllegalArgumentException if the text is malformed
		 */
		static Key parse(String text) {
			Matcher parts = TEXT.matcher(text);
			Assert.isTrue(parts.matches(), "Not the key of an event");
			return new Key(new String(Base64.getUrlDecoder().decode(parts.group(3)), StandardCharsets.UTF_8),
					Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)));
		}

		/**
		 * Return the key in a form that can be part of a URL.
		 */
		String toText() {
			return this.opNumber + "-" + this.index + "-"
					+ Base64.getUrlEncoder()
						.withoutPadding()
						.encodeToString(this.listener.getBytes(StandardCharsets.UTF_8));
		}

		boolean isAfter(Key other) {
			return this.opNumber > other.opNumber || (this.opNumber == other.opNumber && this.index > other.index);
		}

	}

	/**
	 * An event that is stored in the outbox.
	 *
	 * @param id the event ID
	 * @param event the event
	 * @param publishedMillis when the event was published, in milliseconds since the Unix
	 * epoch
	 * @param cause the span of the publishing command, or {@code null} if it had none
	 * @param attempts the failed attempts, or {@code null} if there were none
	 */
	record StoredEvent(UUID id, Publication.Event event, long publishedMillis, @Nullable String cause,
			@Nullable Attempts attempts) {

		StoredEvent with(Attempts newAttempts) {
			return new StoredEvent(this.id, this.event, this.publishedMillis, this.cause, newAttempts);
		}

		/**
		 * Return the op-number of the command that published the event.
		 */
		long opNumber(Key key) {
			return (this.attempts != null) ? this.attempts.opNumber() : key.opNumber();
		}

		int usedAttempts() {
			return (this.attempts != null) ? this.attempts.used() : 0;
		}

	}

	/**
	 * The failed attempts to deliver an event.
	 *
	 * @param opNumber the op-number of the command that published the event, which the
	 * key no longer holds once a parked event has been retried
	 * @param used the number of attempts since the event was published, or since an
	 * operator retried it
	 * @param last the latest failure
	 */
	record Attempts(long opNumber, int used, FailedAttempt last) {

	}

	/**
	 * Command that records a failed attempt.
	 *
	 * @param key the event
	 * @param attempt the number of the attempt, starting at 1
	 * @param last whether the listener allows no further attempt
	 * @param code the class of the exception
	 * @param message the start of its message
	 */
	record Failed(Key key, int attempt, boolean last, String code, String message) implements Command<Consequence> {

	}

	/**
	 * What becomes of an event after a failed attempt.
	 */
	enum Consequence {

		/** The event waits for its next attempt. */
		WAITING,

		/** The event is parked until an operator retries or discards it. */
		PARKED,

		/**
		 * The event is retried, because the limit of parked events is reached.
		 */
		TOO_MANY_PARKED,

		/** The event was removed during the attempt. */
		GONE

	}

	record Next(Key key, StoredEvent kept) {

	}

	record FindNext(Key after) implements LocalQuery<List<Next>> {

	}

	record Handled(Key upTo) implements Command<Void> {

	}

}
