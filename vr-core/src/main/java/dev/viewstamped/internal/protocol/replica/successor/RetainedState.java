package dev.viewstamped.internal.protocol.replica.successor;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.replica.checkpoint.SurvivingState;

/**
 * The state of an incarnation that has ended. Its process keeps it until the next
 * incarnation has fetched the current state, so that the group can be recovered from it
 * if the other replicas lose their state meanwhile.
 *
 * @param state the state and the log
 * @param position how recent the log is
 * @param caughtUpNanos the monotonic time at which the incarnation was last caught up
 * @param mayLoseCommands whether a group may continue from it without an operator
 */
public record RetainedState(SurvivingState state, Viewstamp position, long caughtUpNanos, boolean mayLoseCommands) {

}
