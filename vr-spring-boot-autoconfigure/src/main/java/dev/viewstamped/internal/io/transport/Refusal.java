package dev.viewstamped.internal.io.transport;

import dev.viewstamped.GroupCondition.Code;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * The reason why a connection was rejected in the handshake, with a message for the
 * operators of both ends.
 *
 * @param text what was found, and what to do about it
 */
record Refusal(Reason reason, String text) {

	/**
	 * Refuse a version of the protocol.
	 * @param spoken what is spoken instead
	 */
	static Refusal version(int version, ProtocolRange spoken) {
		return new Refusal(Reason.VERSION,
				"Protocol version " + version + " is not compatible with this group, which uses " + spoken.describe()
						+ ". Run the same release as the other members, or a later one");
	}

	static Refusal unauthorized(ConnectionRole role, String who) {
		String cure = (role == ConnectionRole.CLIENT)
				? "vr.client.secret. Set the same vr.client.secret on all "
						+ "members and clients, or remove it everywhere to use vr.transport.secret instead"
				: "vr.transport.secret. Set the same vr.transport.secret on all members";
		return new Refusal(Reason.UNAUTHORIZED, StringUtils.capitalize(who) + " does not have the same " + cure);
	}

	/**
	 * Why one end of a link refuses the other.
	 */
	enum Reason {

		/** A version of the protocol that the other end does not speak any more. */
		VERSION(Code.OUTDATED),

		/** Another secret, or none. */
		UNAUTHORIZED(Code.UNAUTHORIZED),

		/** Another group. */
		GROUP_MISMATCH(Code.GROUP_MISMATCH),

		/** Another member list, or another member than expected. */
		MEMBER_MISMATCH(Code.MEMBER_MISMATCH),

		/** The member id belongs to a process that is alive. */
		DUPLICATE_MEMBER(Code.MEMBER_MISMATCH),

		/** No room for another link now. */
		BUSY(null),

		/** The member that was dialled is not at this address yet, or not any more. */
		NOT_THERE(null);

		private final @Nullable Code conditionCode;

		Reason(@Nullable Code conditionCode) {
			this.conditionCode = conditionCode;
		}

		/**
		 * The condition that a member reports which is refused for this reason.
		 * @return its code; {@code null} if the reason passes by itself
		 */
		@Nullable Code conditionCode() {
			return this.conditionCode;
		}

		/**
		 * Whether only an end that has seen the other's proof gives this reason.
		 */
		boolean needsProof() {
			return this == GROUP_MISMATCH || this == MEMBER_MISMATCH || this == DUPLICATE_MEMBER || this == NOT_THERE;
		}

	}

}
