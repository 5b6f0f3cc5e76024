package dev.viewstamped;

/**
 * Event that tells a bean's {@link ReplicatedEventListener listeners} that they may have
 * missed events, and must rebuild what they derive from the replicated state. It comes
 * when the copy in this process has taken a whole state, after each start that finds one
 * for example, and when the bean was too slow.
 * <p>
 * Who keeps what it derives, in a database for example, keeps the op-number of the last
 * event with it. After a restart nothing was missed if that is at least the one here; the
 * events from there on are told again.
 *
 * @param opNumber position in the log up to which events may have been missed. All later
 * ones are delivered. {@link Long#MAX_VALUE} if the local replica was removed from its
 * group or has failed, so that no events follow
 */
public record EventsMissed(long opNumber) {

}
