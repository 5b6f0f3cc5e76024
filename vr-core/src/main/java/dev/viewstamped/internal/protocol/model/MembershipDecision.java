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
		 * An operator, the size of a StatefulSet or a forced recovery has asked for it.
		 */
		REQUESTED,

		/** The subject has asked to join, and becomes a standby. */
		JOINED,

		/** The group has too few members. */
		TOO_FEW,

		/** The group has too many members, so the subject becomes a standby. */
		TOO_MANY,

		/** The subject is a member that is about to stop, and becomes a standby. */
		STOPPING,

		/** The subject changes places with a standby that runs a newer release. */
		NEWER_RELEASE,

		/**
		 * The subject has never been ready, and changes places with a standby that has.
		 */
		NOT_READY,

		/**
		 * The subject changes places with a standby that is further from the other
		 * members.
		 */
		SPREAD,

		/** The subject is a silent member, and leaves the group. */
		SILENT_MEMBER,

		/** The subject is a silent standby, and leaves the group. */
		SILENT_STANDBY,

		/** The subject is a standby that has stopped, and leaves the group. */
		STOPPED_STANDBY,

		/** The subject is a standby that is about to stop, and may now exit. */
		LEAVING_STANDBY;

		/**
		 * Return whether the subject is a member that stays as a standby.
		 */
		public boolean demotes() {
			return this == TOO_MANY || this == STOPPING || this == NEWER_RELEASE || this == NOT_READY || this == SPREAD;
		}

		/**
		 * Return whether the subject is a standby, which leaves without a change of the
		 * members.
		 */
		public boolean dismisses() {
			return this == SILENT_STANDBY || this == STOPPED_STANDBY || this == LEAVING_STANDBY;
		}

	}

}
