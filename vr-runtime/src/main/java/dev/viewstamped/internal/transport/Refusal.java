package dev.viewstamped.internal.transport;

import dev.viewstamped.GroupCondition.Code;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * The reason why a connection was rejected in the handshake, with a message for the
 * operators of both ends.
 *
 * @param message a description of the problem and its remedy
 */
record Refusal(Reason reason, String message) {

	static Refusal version(int version, ProtocolRange supported) {
		return new Refusal(Reason.VERSION,
				"Protocol version " + version + " is not compatible with this group, which uses " + supported.describe()
						+ ". Run the same release as the other members, or a later one");
	}

	static Refusal unauthorized(ConnectionRole role, String who) {
		String remedy = (role == ConnectionRole.CLIENT)
				? "vr.client.secret. Set the same vr.client.secret on all "
						+ "members and clients, or remove it everywhere to use vr.transport.secret instead"
				: "vr.transport.secret. Set the same vr.transport.secret on all members";
		return new Refusal(Reason.UNAUTHORIZED, StringUtils.capitalize(who) + " does not have the same " + remedy);
	}

	/**
	 * The reason why one end of a connection refuses the other.
	 */
	enum Reason {

		/** The other end no longer supports the protocol version. */
		VERSION(Code.OUTDATED),

		/** The secret is different or missing. */
		UNAUTHORIZED(Code.UNAUTHORIZED),

		/** The group names differ. */
		GROUP_MISMATCH(Code.GROUP_MISMATCH),

		/** The member lists differ, or the member is not the expected one. */
		MEMBER_MISMATCH(Code.MEMBER_MISMATCH),

		/** The member ID belongs to another live process. */
		DUPLICATE_MEMBER(Code.MEMBER_MISMATCH),

		/** The connection limit has been reached. */
		BUSY(null),

		/** The expected member is not yet, or no longer, at this address. */
		NOT_THERE(null);

		private final @Nullable Code conditionCode;

		Reason(@Nullable Code conditionCode) {
			this.conditionCode = conditionCode;
		}

		/**
		 * Return the condition that a member reports when it is refused for this reason.
		 * @return the condition code, or {@code null} if the reason is transient
		 */
		@Nullable Code conditionCode() {
			return this.conditionCode;
		}

		/**
		 * Return whether a refusal for this reason is sent only after authentication, and
		 * must therefore be signed.
		 */
		boolean needsProof() {
			return this == GROUP_MISMATCH || this == MEMBER_MISMATCH || this == DUPLICATE_MEMBER || this == NOT_THERE;
		}

	}

}
