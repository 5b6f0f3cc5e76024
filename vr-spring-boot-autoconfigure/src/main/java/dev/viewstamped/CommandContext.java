package dev.viewstamped;

import java.time.Instant;
import java.util.UUID;

/**
 * Gives a command's handler, which runs only at the primary, the command's op-number,
 * timestamp and idempotency key, and lets it schedule timers and publish events. A
 * handler takes it as its second parameter.
 */
public interface CommandContext {

	/**
	 * Position of the command in the replicated log, and so its revision: 1 is the first.
	 * Grows with each command of any client, with gaps.
	 * @return the op-number
	 */
	long opNumber();

	/**
	 * Time of the command. Strictly greater than that of every earlier command, over
	 * changes of the primary too, which {@code Instant.now()} is not.
	 * @return the replicated time
	 */
	Instant time();

	/**
	 * Identifier of the call. If the handler runs again because the primary failed before
	 * the group had agreed, it is the same: the idempotency key for other systems. That
	 * of a scheduled command is what {@link #schedule} has returned.
	 * @return the identifier, which no other call has
	 */
	UUID id();

	/**
	 * Level of the application that all copies have: what they declare with
	 * {@code vr.application.level}, agreed on by the group. Never lower than what an
	 * earlier command has seen. Only for behaviour that must change everywhere at once.
	 * @return the level, 0 unless the application declares one
	 */
	int level();

	/**
	 * Have another command executed later, once: a timer. It is part of what this command
	 * changes, so there is none if this command fails, and nothing that happens to the
	 * primary loses it or runs it twice. After a stop of the whole group, in durable
	 * mode, the late ones are executed first.
	 * <p>
	 * Timers are executed in the order of their times, each as a command of its own, with
	 * its own {@link #time()}: never before {@code when} by the time of the group, and as
	 * a rule within milliseconds after it. Nobody gets the result. If its handler throws
	 * or is given up because it takes too long, its changes are dropped, the log of the
	 * primary says why, and the timer is gone: a command that is to be tried again has to
	 * schedule itself anew. While the primary runs a release that has no handler for it,
	 * or one that cannot read it, it waits, and others do not wait for it.
	 * @param when the time, rounded up to microseconds; what has passed means now
	 * @param command the command, written as it is now
	 * @return identifies the timer, for {@link #cancel}
	 * @throws IllegalArgumentException if the command has no handler in this application
	 * or could not be read back, or if {@code when} is later than the year 2261
	 * @throws CommandRejectedException if the command is too large
	 * @throws IllegalStateException if the handler of this command does not run any more,
	 * or on another thread
	 */
	UUID schedule(Instant when, Command<?> command);

	/**
	 * Cancel a timer.
	 * @param timer what {@link #schedule} has returned, here or in an earlier command
	 * @return {@code false} if there is no such timer, because its command was executed
	 * for example
	 */
	boolean cancel(UUID timer);

	/**
	 * Publish an event, of which {@link ReplicatedEventListener} methods are told once
	 * the command is committed; never if its handler throws. It is written as JSON, and
	 * listeners find it by its class or a supertype. It is stored under its
	 * {@link ReplicatedName} or simple name: keep that name, and let Jackson read what
	 * earlier releases have written.
	 * @param event the event, best a record
	 * @throws IllegalArgumentException if it could not be read back as it is; names the
	 * place and the cure
	 * @throws IllegalStateException on another thread than that of the handler
	 */
	void publish(Object event);

}
