package dev.viewstamped;

import java.time.Instant;
import java.util.UUID;

/**
 * Context of the command that a handler is executing on the primary. Provides the
 * command's op-number, timestamp and idempotency key, and lets the handler schedule
 * timers and publish events. Inject it into the handler's bean: it stands for the command
 * that the calling thread is executing. Outside a command, every method except those of
 * {@link CallerContext} throws {@link IllegalStateException}. A handler that takes a
 * {@link Command} may instead declare it as its second parameter.
 */
public interface CommandContext extends CallerContext {

	/**
	 * Return the command's position in the replicated log, which can serve as a revision
	 * number. Op-numbers start at 1 and increase with every command from any client, but
	 * may have gaps. Each group has its own op-numbers, so this method throws
	 * {@link IllegalStateException} in a command that has {@link PartitionKey partition
	 * keys}.
	 * @return the op-number
	 */
	long opNumber();

	/**
	 * Return the command's timestamp. Unlike {@code Instant.now()}, it is strictly
	 * greater than the timestamp of every earlier command, even across a failover.
	 * @return the replicated time
	 */
	Instant time();

	/**
	 * Return the unique ID of this call, for use as an idempotency key with other
	 * systems. The ID stays the same if the handler runs again because the primary failed
	 * before the command was committed. For a scheduled command, it is the ID that
	 * {@link #schedule} returned. For a call with an {@link IdempotencyKey}, it follows
	 * from the key and its scope. It is then the same for every retry, and also for a
	 * call that reuses the key after it has expired.
	 * @return the ID of the call
	 */
	UUID id();

	/**
	 * Return the application level that all replicas support. Each replica declares its
	 * level with {@code vr.application.level}, and the group agrees on a common one. With
	 * one group, the level is never lower than the one an earlier command saw. Use it
	 * only for behaviour that must change on all replicas simultaneously.
	 * <p>
	 * With several groups, this is the level that all groups have reached. The groups
	 * learn of a new level at different times, so a command can see a lower level than an
	 * earlier command that used other partitions, or more partitions.
	 * @return the level, or 0 if the application does not declare one
	 */
	int level();

	/**
	 * Schedule a timer that executes another command once, at a later time. The timer is
	 * committed together with the current command's changes, so it is discarded if the
	 * current command fails. A failover neither loses the timer nor fires it twice. When
	 * a group in durable mode restarts after a full outage, overdue timers fire first.
	 * <p>
	 * A timer belongs to the first partition that its command declares or, if that
	 * command uses the global state, to the global state. A command that schedules or
	 * cancels the timer must have declared the same.
	 * <p>
	 * Timers fire in chronological order. Each one runs as a separate command with its
	 * own {@link #time()}. It never fires before {@code when} according to the group's
	 * clock, and typically fires within milliseconds of it. The command's result is
	 * discarded.
	 * <p>
	 * A timer for a time in the past is due at once, and takes its place in that order,
	 * so a series of timers catches up before later ones fire. Times before 1970 count as
	 * 1970. If a timer schedules another for its own due time or an earlier one, the new
	 * timer is due just as far after it, but no later than now. A series that would need
	 * more than a million runs to catch up also loses its place.
	 * <p>
	 * If the handler of the scheduled command throws an exception or times out, its
	 * changes are discarded and the primary logs a warning. The timer is retried as
	 * {@link ReplicatedCommand#timerAttempts()} allows, and then parked for an operator.
	 * Later timers do not wait for it. If the primary runs a release that has no handler
	 * for the command, or cannot deserialize it, the timer remains pending without
	 * delaying other timers.
	 * @param when the time at which to execute the command, rounded up to microseconds
	 * @param command the command, which is serialized during this call
	 * @return the timer's ID, for use with {@link #cancel}
	 * @throws IllegalArgumentException if this application has no handler for the
	 * command, if the command could not be deserialized again, or if {@code when} is
	 * later than the year 2261
	 * @throws CommandRejectedException if the command is too large
	 * @throws IllegalStateException if called after the handler has returned, or from a
	 * thread other than the handler's
	 */
	UUID schedule(Instant when, Command<?> command);

	/**
	 * Cancel a timer, including one that is waiting for a retry or is parked.
	 * @param timer the ID that {@link #schedule} returned, in this command or an earlier
	 * one
	 * @return {@code false} if there is no such timer, for example because it has already
	 * fired. A timer of a partition that the command has not declared is not found if
	 * another group has it
	 * @throws IllegalStateException if this group has the timer, but the command has not
	 * declared its partition
	 */
	boolean cancel(UUID timer);

	/**
	 * Publish an event. The event is delivered to {@link ReplicatedEventListener} methods
	 * once the command is committed, and is discarded if the handler throws an exception.
	 * Listeners select events by class or supertype.
	 * <p>
	 * The event is serialized as JSON and stored under its {@link ReplicatedName}, or
	 * else its simple class name. Keep that name stable, and make sure that Jackson can
	 * read events written by earlier releases.
	 * @param event the event, preferably a record
	 * @throws IllegalArgumentException if the event would not survive a JSON round trip
	 * unchanged; the message gives the offending JSON path and a fix
	 * @throws IllegalStateException if called from a thread other than the handler's
	 */
	void publish(Object event);

}
