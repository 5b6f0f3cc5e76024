package dev.viewstamped;

import java.time.Duration;
import java.util.UUID;

/**
 * A change in the {@link GroupStatus} of this instance. Events are delivered to the
 * listeners of the {@link GroupMonitor}, and are published as Spring application events:
 *
 * <pre class="code">
 * &#064;EventListener
 * void onRoleChanged(GroupEvent.RoleChanged event) {
 *     logger.info("This instance is now " + event.current().role());
 * }
 * </pre>
 *
 * One change of status can cause several events. They share the same two snapshots.
 */
public sealed interface GroupEvent {

	/**
	 * Return the status before the change.
	 * @return the previous status
	 */
	GroupStatus previous();

	/**
	 * Return the status after the change.
	 * @return the new status
	 */
	GroupStatus current();

	/**
	 * The local replica entered a new epoch, or learned the ID of its group.
	 *
	 * @param previous the status before the change
	 * @param current the status after the change
	 */
	record MembershipChanged(GroupStatus previous, GroupStatus current) implements GroupEvent {

	}

	/**
	 * The local replica entered a new view, or learned or lost the primary of its view.
	 *
	 * @param previous the status before the change
	 * @param current the status after the change
	 */
	record ViewChanged(GroupStatus previous, GroupStatus current) implements GroupEvent {

	}

	/**
	 * The {@linkplain GroupStatus#role() role} of this instance changed, or the result of
	 * {@link GroupStatus#isPrimary()} did.
	 *
	 * @param previous the status before the change
	 * @param current the status after the change
	 */
	record RoleChanged(GroupStatus previous, GroupStatus current) implements GroupEvent {

	}

	/**
	 * A condition appeared or was resolved, or its code or its unreachable members
	 * changed. Progress within a condition is not an event.
	 *
	 * @param previous the status before the change
	 * @param current the status after the change
	 */
	record ConditionChanged(GroupStatus previous, GroupStatus current) implements GroupEvent {

	}

	/**
	 * This instance became {@linkplain GroupStatus#available() available} or unavailable.
	 *
	 * @param previous the status before the change
	 * @param current the status after the change
	 */
	record AvailabilityChanged(GroupStatus previous, GroupStatus current) implements GroupEvent {

	}

	/**
	 * This instance has replaced a group that had lost its majority, and now serves its
	 * own state and log as a new group. Only the survivor that did so publishes the
	 * event, once the new group is durable. Calls that were in flight have an unknown
	 * outcome, and read tokens of the old group are refused. If commands may have been
	 * lost, no lock is granted for one {@code vr.locks.lease}.
	 *
	 * @param previous the status before the change
	 * @param current the status after the change
	 * @param predecessor the ID of the old group
	 * @param lastOpNumber the last op-number of the old group that the new one has
	 * @param mayHaveLostCommands whether the old group can have acknowledged later
	 * commands
	 * @param outOfContact for how long the old group may have gone on without this
	 * instance, or zero if no command is lost
	 * @param sessionsEnded whether all HTTP sessions and login tokens were removed,
	 * because a logout in that time would have been undone
	 * @param automatic whether {@code vr.on-state-loss} caused the recovery, and not an
	 * operator
	 */
	record Recovered(GroupStatus previous, GroupStatus current, UUID predecessor, long lastOpNumber,
			boolean mayHaveLostCommands, Duration outOfContact, boolean sessionsEnded,
			boolean automatic) implements GroupEvent {
	}

}
