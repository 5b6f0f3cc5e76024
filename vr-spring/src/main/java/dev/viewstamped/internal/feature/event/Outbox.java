package dev.viewstamped.internal.feature.event;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.ToLongBiFunction;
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
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.StateSize;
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

	static final String ACKNOWLEDGE = "vr.outbox.acknowledge";

	static final String FAILED = "vr.outbox.failed";

	private static final int MAX_PAGE_EVENTS = 1000;

	/** The size at which a page of events ends, because query results are limited. */
	private static final int MAX_PAGE_BYTES = 1 << 20;

	/** The approximate size of an event in the outbox, without its JSON. */
	static final int STORED_EVENT_BYTES = 256;

	private static final int MAX_EVENTS_WITHOUT_BACKLOG = 500;

	private final TypedMap<Key, StoredEvent> events;

	private final TypedMap<Key, StoredEvent> parked;

	private final int maxParked;

	Outbox(ReplicatedState state, int maxParked) {
		this.events = (TypedMap<Key, StoredEvent>) state.map(OutboxShare.MAP, Key.class, StoredEvent.class);
		this.parked = (TypedMap<Key, StoredEvent>) state.map("vr.outbox.parked", Key.class, StoredEvent.class);
		this.maxParked = maxParked;
	}

	TypedMap<Key, StoredEvent> parked() {
		return this.parked;
	}

	TypedMap<Key, StoredEvent> events() {
		return this.events;
	}

	/**
	 * Store an event that the current command publishes.
	 * @param listener the ID of the listener to deliver it to
	 * @param bytesOfKey returns the size of the pending events with its ordering key
	 */
	void store(String listener, CallContext command, Publication publication, int index,
			ToLongBiFunction<Key, StoredEvent> bytesOfKey) {
		Key key = new Key(listener, publication.opNumber(), index);
		StoredEvent event = new StoredEvent(EventPublisher.idOf(publication, index), publication.events().get(index),
				command.time().toEpochMilli(), command.cause(), null);
		beforeStoring(listener, command, () -> bytesOfKey.applyAsLong(key, event));
		this.events.put(key, event);
	}

	/** Subject a command to the {@link OutboxShare} of a listener and of one key. */
	void beforeStoring(String listener, CallContext command, LongSupplier bytesOfKey) {
		command.outboxShare()
			.beforeStoring(listener, (maxBytes) -> backlog(listener, command.work(), maxBytes), bytesOfKey);
	}

	/**
	 * Store a new event, also after the command's handler has returned.
	 * @return its size in the state
	 */
	long append(UnitOfWork work, Key key, StoredEvent event) {
		byte[] storedKey = this.events.keyCodec().encode(key);
		byte[] value = this.events.valueCodec().encode(event);
		work.trees().tree(this.events.name()).change(storedKey, null, value);
		return sizeOf(storedKey, value);
	}

	private static long sizeOf(byte[] key, byte[] value) {
		return (long) StateSize.ENTRY_OVERHEAD_BYTES + key.length + value.length;
	}

	/**
	 * Return the events of a listener as a fraction of the given size, or of the number
	 * that is too large to add up. Counting stops above 1.
	 */
	private double backlog(String listener, StateView state, long maxBytes) {
		double fraction = 0;
		long bytes = 0;
		int count = 0;
		for (TypedMap<Key, StoredEvent> map : List.of(this.events, this.parked)) {
			Cursor cursor = keysAfter(first(listener)).cursor(state.tree(map.name()));
			while (fraction <= 1 && cursor.next()) {
				bytes += sizeOf(cursor.key(), cursor.value());
				count++;
				fraction = Math.max((double) bytes / maxBytes, (double) count / MAX_EVENTS_WITHOUT_BACKLOG);
			}
		}
		return fraction;
	}

	boolean hasEvents(String listener, StateView state) {
		return keysAfter(first(listener)).cursor(state.tree(this.events.name())).next();
	}

	private KeyRange keysAfter(Key position) {
		KeyCodec<Key> keys = this.events.keyCodec();
		return new KeyRange(KeyRange.successor(keys.encode(position)), keys.encode(last(position.listener())), false);
	}

	/** Return the next page of a listener's events, in the order of their publication. */
	List<Pending> after(Key position) {
		Cursor cursor = keysAfter(position)
			.cursor(this.events.handlers().forReading(OutboxShare.MAP).tree(OutboxShare.MAP));
		List<Pending> page = new ArrayList<>();
		long bytes = 0;
		while (page.size() < MAX_PAGE_EVENTS && bytes < MAX_PAGE_BYTES && cursor.next()) {
			byte[] storedKey = cursor.key();
			byte[] value = cursor.value();
			Key key = this.events.keyCodec().decode(storedKey);
			// The lanes keep the keys, which can share the listener's ID
			page.add(new Pending(new Key(position.listener(), key.opNumber(), key.index()),
					this.events.valueCodec().decode(value), sizeOf(storedKey, value)));
			bytes += page.getLast().bytes();
		}
		return page;
	}

	static boolean isFullPage(List<Pending> page) {
		return page.size() >= MAX_PAGE_EVENTS || page.stream().mapToLong(Pending::bytes).sum() >= MAX_PAGE_BYTES;
	}

	/** Return the pending events with the given keys, or {@code null} for each other. */
	List<@Nullable StoredEvent> find(List<Key> keys) {
		List<@Nullable StoredEvent> found = new ArrayList<>(keys.size());
		keys.forEach((key) -> found.add(this.events.get(key)));
		return found;
	}

	/** Variant of {@link #after} for a former primary that only supports protocol 1. */
	@ReplicatedQuery("vr.outbox.next")
	List<Next> next(FindNext query) {
		return after(query.after()).stream().map((event) -> new Next(event.key(), event.stored())).toList();
	}

	/**
	 * Record a failed attempt, and park the event if that was its last one. Repeating the
	 * command is harmless.
	 * @return what became of the event
	 */
	@ReplicatedCommand(FAILED)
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
			.keys()
			.toList()
			.forEach(this.events::remove);
	}

	@ReplicatedCommand(ACKNOWLEDGE)
	void acknowledge(Acknowledge command) {
		handled(new Handled(command.upTo()));
		command.laterKeys().forEach(this.events::remove);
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
	record Key(String listener, long opNumber, int index) implements Comparable<Key> {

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

		/** Return the position right before this one. */
		Key previous() {
			return new Key(this.listener, this.opNumber, this.index - 1);
		}

		/** Compare the positions of two events for the same listener. */
		@Override
		public int compareTo(Key other) {
			return (this.opNumber != other.opNumber) ? Long.compare(this.opNumber, other.opNumber)
					: Integer.compare(this.index, other.index);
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

	record Pending(Key key, StoredEvent stored, long bytes) {

	}

	record FindNext(Key after) implements LocalQuery<List<Next>> {

	}

	record Handled(Key upTo) implements Command<Void> {

	}

	/**
	 * Command that removes a listener's events up to a position, and some later ones.
	 *
	 * @param later those that have overtaken another lane, in the order of their delivery
	 */
	record Acknowledge(Key upTo, List<Position> later) implements Command<Void> {

		static Acknowledge of(Key upTo, List<Key> delivered) {
			return new Acknowledge(upTo,
					delivered.stream()
						.filter((event) -> event.compareTo(upTo) > 0)
						.map((event) -> new Position(event.opNumber(), event.index()))
						.toList());
		}

		List<Key> laterKeys() {
			return this.later.stream().map((it) -> new Key(this.upTo.listener(), it.opNumber(), it.index())).toList();
		}

		record Position(long opNumber, int index) {

		}

	}

}
