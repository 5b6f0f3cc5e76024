package dev.viewstamped.internal.feature.event;

import java.util.List;
import java.util.UUID;

/**
 * The events that one command published, stored in the replicated state until the next
 * publishing command overwrites them.
 *
 * @param opNumber the log position of the command
 * @param command the ID of the command's call
 * @param events the events, in publication order
 */
public record Publication(long opNumber, UUID command, List<Event> events) {

	/**
	 * A serialized event.
	 *
	 * @param type the explicit or simple name of the event's class
	 * @param json the event as JSON
	 * @param className the qualified name of the event's class
	 */
	public record Event(String type, String json, String className) {

	}

}
