package dev.viewstamped;

import java.time.Instant;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A committed change to a {@link ReplicatedMap}, delivered to a
 * {@link ReplicatedEventListener}. Listeners may share the same instance, including its
 * key and value objects, and must not modify them.
 * <p>
 * An entry that has expired is always reported as removed, also if a command renews it
 * first. That command then makes two changes to the key.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
public interface MapChange<K, V> {

	/**
	 * Return the name of the map that changed.
	 * @return the map name
	 */
	String map();

	/**
	 * Return the log position of the command that made the change. All changes made by
	 * one command have the same op-number. Those of different keys are delivered in no
	 * particular order.
	 * @return the op-number
	 */
	long opNumber();

	/**
	 * Return the number of the group that owned the entry when it changed. The
	 * {@linkplain #opNumber() op-number} is a position in that group's log.
	 * @return the number, which is 0 if the application has only one group
	 */
	default int group() {
		return 0;
	}

	/**
	 * Return the key whose value changed.
	 * @return the key
	 */
	K key();

	/**
	 * Return the value before the command.
	 * @return the old value, or {@code null} if there was none
	 * @throws IllegalStateException if a different release wrote the value and it cannot
	 * be deserialized into the value type
	 */
	@Nullable V before();

	/**
	 * Return the value after the command.
	 * @return the new value, or {@code null} if the entry was removed
	 * @throws IllegalStateException if a different release wrote the value and it cannot
	 * be deserialized into the value type
	 */
	@Nullable V after();

	/**
	 * Return what has made the change.
	 * @return the cause
	 * @throws UnsupportedOperationException if this process has fetched the change from a
	 * replica that only supports protocol 1
	 */
	default Cause cause() {
		throw new UnsupportedOperationException("The cause of this change is unknown");
	}

	/**
	 * Return when the change was made, by the group's clock. For an expiry, that is the
	 * time of the removal.
	 * @return the {@linkplain CommandContext#time() time of the command}
	 * @throws UnsupportedOperationException as {@link #cause()} does
	 */
	default Instant time() {
		throw new UnsupportedOperationException("The time of this change is unknown");
	}

	/**
	 * Return the ID of the change, with which a receiver can ignore duplicates.
	 * @return the ID, which is the same on every instance and in every delivery
	 * @throws UnsupportedOperationException as {@link #cause()} does
	 */
	default UUID id() {
		throw new UnsupportedOperationException("The ID of this change is unknown");
	}

	/**
	 * Return the name of the command that made the change.
	 * @return the name, or {@code null} unless the delivery is
	 * {@link ReplicatedEventListener.Delivery#ONE_INSTANCE ONE_INSTANCE} and the cause is
	 * {@link Cause#COMMAND} or {@link Cause#OPERATOR}
	 */
	default @Nullable String command() {
		return null;
	}

	/**
	 * Return the name of the {@linkplain CallerContext#principal() user} who sent the
	 * {@linkplain #command() command}.
	 * @return the name, or {@code null} if there is no command, or if it has no
	 * authenticated user
	 */
	default @Nullable String user() {
		return null;
	}

	/**
	 * What makes a change.
	 */
	enum Cause {

		/** A handler of the application, also through a timer or {@code clear()}. */
		COMMAND,

		/** The end of the entry's time to live. */
		EXPIRY,

		/** A migration. */
		MIGRATION,

		/** An operator's request to the Actuator endpoint. */
		OPERATOR,

		/**
		 * Nothing: the entry is delivered because of
		 * {@link ReplicatedEventListener#includeExisting()}, and has no old value.
		 */
		EXISTING

	}

}
