package dev.viewstamped.service;

import java.util.List;
import java.util.UUID;

/**
 * The events published by one command, stored in the replicated state until the next
 * publishing command overwrites them.
 *
 * @param opNumber position of the command in the log
 * @param command identifier of the command's call
 * @param events the events, in their order
 */
public record Publication(long opNumber, UUID command, List<Event> events) {

	/**
	 * An event as it was written.
	 *
	 * @param type the simple name of its class
	 * @param json the event
	 */
	public record Event(String type, String json) {

	}

}
