package dev.viewstamped.internal.service.common;

import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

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
	 * @param type the explicit or simple name of its class
	 * @param json the event
	 * @param className the qualified name of its class; absent in events of older
	 * versions
	 */
	public record Event(String type, String json, @Nullable String className) {

	}

}
