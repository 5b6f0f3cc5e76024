package dev.viewstamped.internal.feature.event;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.EventContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.service.common.LocalQuery;
import dev.viewstamped.internal.service.common.Publication;
import dev.viewstamped.internal.service.execution.EventPublisher;

/**
 * Transactional outbox in the replicated state. Retains published events until they are
 * acknowledged, which provides at-least-once delivery to a listener on one instance.
 */
final class Outbox {

	private static final int MAX_BATCH_SIZE = 100;

	/**
	 * Query results are limited in size, so a batch ends with the event that reaches this
	 * length.
	 */
	private static final int MAX_BATCH_CHARACTERS = 1 << 20;

	private final ReplicatedMap<Key, StoredEvent> events;

	/**
	 * Create the outbox.
	 * @param state the replicated state
	 */
	Outbox(ReplicatedState state) {
		this.events = state.map("vr.outbox", Key.class, StoredEvent.class);
	}

	ReplicatedMap<Key, StoredEvent> events() {
		return this.events;
	}

	/**
	 * Store an event that the current command publishes.
	 * @param listener the ID of the listener to deliver it to
	 */
	void store(String listener, Publication publication, int index) {
		Publication.Event event = publication.events().get(index);
		EventContext context = EventPublisher.context(publication, index);
		this.events.put(new Key(listener, context.opNumber(), index), new StoredEvent(context.id(), event));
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
			.entries(new Key(after.listener(), after.opNumber(), after.index() + 1), last(after))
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
	 * Return the listeners that have pending events.
	 * @param query the query
	 * @return the listener IDs
	 */
	@ReplicatedQuery("vr.outbox.listeners")
	List<String> listeners(FindListeners query) {
		List<String> listeners = new ArrayList<>();
		Optional<Map.Entry<Key, StoredEvent>> next = this.events.entries().findFirst();
		while (next.isPresent()) {
			Key key = next.get().getKey();
			listeners.add(key.listener());
			next = this.events.entriesFrom(last(key)).findFirst();
		}
		return listeners;
	}

	/**
	 * Remove the events that a listener has handled.
	 * @param command the listener and the last event that it handled
	 */
	@ReplicatedCommand("vr.outbox.handled")
	void handled(Handled command) {
		Key upTo = command.upTo();
		this.events.entries(first(upTo.listener()), new Key(upTo.listener(), upTo.opNumber(), upTo.index() + 1))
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

	private static Key last(Key key) {
		return new Key(key.listener(), Long.MAX_VALUE, 0);
	}

	/**
	 * The key of an event in the outbox.
	 *
	 * @param listener the ID of the listener to deliver the event to
	 * @param opNumber the op-number of the command that published the event
	 * @param index the index of the event among those that the command published
	 */
	record Key(String listener, long opNumber, int index) {

	}

	/**
	 * An event that is stored in the outbox.
	 *
	 * @param id the event ID
	 * @param event the event
	 */
	record StoredEvent(UUID id, Publication.Event event) {

	}

	record Next(Key key, StoredEvent kept) {

	}

	record FindNext(Key after) implements LocalQuery<List<Next>> {

	}

	record FindListeners() implements LocalQuery<List<String>> {

	}

	record Handled(Key upTo) implements Command<Void> {

	}

}
