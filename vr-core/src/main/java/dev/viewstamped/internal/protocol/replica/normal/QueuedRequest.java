package dev.viewstamped.internal.protocol.replica.normal;

import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.message.Refused.Reason;

/**
 * One transmission of a request that the primary cannot process yet.
 *
 * @param key identifies the request, and is the same for all of its transmissions
 * @param attempt the number of the transmission
 * @param commandName the kind of the command, or an empty string for any other request
 * @param bytes the memory that the request uses
 * @param timeoutNanos how much longer its caller waits, or 0 if it must not be shed
 * @param retry processes the request again when its turn comes
 * @param refuse tells the client that this transmission will not be processed
 */
record QueuedRequest(Object key, int attempt, String commandName, int bytes, long timeoutNanos, Runnable retry,
		Consumer<Reason> refuse) {

}
