package dev.viewstamped;

import java.util.UUID;

/**
 * Context of an event that a command published. To receive the context, declare it as the
 * second parameter of a {@link ReplicatedEventListener listener} method.
 *
 * @param opNumber the log position of the command that published the event
 * @param id the event's ID, for use as an idempotency key with other systems; it is the
 * same on every instance and for every redelivery
 * @param group the number of the group that executed the command. Only op-numbers of the
 * same group can be compared
 */
public record EventContext(long opNumber, UUID id, int group) {

	/**
	 * Create the context of an event of group 0.
	 * @param opNumber the log position of the command that published the event
	 * @param id the event's ID
	 */
	public EventContext(long opNumber, UUID id) {
		this(opNumber, id, 0);
	}

}
