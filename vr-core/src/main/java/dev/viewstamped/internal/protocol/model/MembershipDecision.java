package dev.viewstamped.internal.protocol.model;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A change of the members or standbys, with its reason.
 *
 * @param reason why the primary made the change
 * @param subject the replica that the reason is about, or {@code null} if it is about the
 * whole group
 * @param promoted the standbys that become members
 */
public record MembershipDecision(Reason reason, @Nullable Member subject, List<Member> promoted) {

	/**
	 * The reasons for a change. They are part of its log entry, so every replica can
	 * report them.
	 */
	public enum Reason {

		/**
		 * An operator, a scaled StatefulSet or a forced recovery requested the change.
		 */
		REQUESTED,

		/** A process has asked to join, and becomes a standby. */
		JOINED,

		/** The group has too few members. */
		TOO_FEW,

		/** The group has too many members, so one of them becomes a standby. */
		TOO_MANY,

		/** A member is about to stop, and becomes a standby. */
		STOPPING,

		/** A member swaps roles with a standby that runs a newer release. */
		NEWER_RELEASE,

		/**
		 * A member whose application has never been ready swaps roles with a ready
		 * standby.
		 */
		NOT_READY,

		/**
		 * A member swaps roles with a standby, to spread the votes over more failure
		 * domains.
		 */
		SPREAD,

		/** A member has stopped responding, and is removed. */
		SILENT_MEMBER,

		/** A standby has stopped responding, and is removed. */
		SILENT_STANDBY,

		/** A standby has stopped, and is removed. */
		STOPPED_STANDBY,

		/** A standby is about to stop, and is marked as leaving so that it may exit. */
		LEAVING_STANDBY;

		/**
		 * Return whether this reason turns a member into a standby.
		 */
		public boolean demotes() {
			return this == TOO_MANY || this == STOPPING || this == NEWER_RELEASE || this == NOT_READY || this == SPREAD;
		}

		/**
		 * Return whether this reason makes a standby leave, without a change of members.
		 */
		public boolean dismisses() {
			return this == SILENT_STANDBY || this == STOPPED_STANDBY || this == LEAVING_STANDBY;
		}

	}

}
