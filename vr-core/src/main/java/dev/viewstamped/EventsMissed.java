package dev.viewstamped;

/**
 * Notifies a bean's {@link ReplicatedEventListener listeners} that they may have missed
 * events and must rebuild any data that they derive from the replicated state. It is
 * delivered when the bean has fallen too far behind, and when the local replica has
 * loaded a complete state, for example after any restart that finds existing state.
 * <p>
 * A listener that persists its derived data, for example in a database, should store the
 * op-number of the last event with it. After a restart, the listener has missed nothing
 * if the stored op-number is at least {@link #opNumber()}. Events after {@code opNumber}
 * are delivered again.
 * <p>
 * With several groups, it is also delivered after partitions have moved away from a
 * group, and when a group joins or retires. Changes of the old and the new owner can
 * arrive out of order, so the listener must then rebuild whatever the op-number is.
 *
 * @param opNumber the log position up to which events may have been missed; all later
 * events are delivered. It is {@link Long#MAX_VALUE} if no further events will follow,
 * because the local replica has failed or was removed from its group
 * @param group the number of the group whose log the op-number refers to
 */
public record EventsMissed(long opNumber, int group) {

	/**
	 * Create a notification for group 0.
	 * @param opNumber the log position up to which events may have been missed
	 */
	public EventsMissed(long opNumber) {
		this(opNumber, 0);
	}

}
