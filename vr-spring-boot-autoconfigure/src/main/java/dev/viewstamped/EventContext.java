package dev.viewstamped;

import java.util.UUID;

/**
 * Context of an event that a command published. To receive the context, declare it as the
 * second parameter of a {@link ReplicatedEventListener listener} method.
 *
 * @param opNumber the log position of the command that published the event
 * @param id the event's ID, for use as an idempotency key with other systems; it is the
 * same on every instance and for every redelivery
 */
public record EventContext(long opNumber, UUID id) {

}
