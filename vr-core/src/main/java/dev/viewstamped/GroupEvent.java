package dev.viewstamped;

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

}
