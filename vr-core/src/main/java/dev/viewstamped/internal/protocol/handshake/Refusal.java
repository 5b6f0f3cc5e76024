package dev.viewstamped.internal.protocol.handshake;

import dev.viewstamped.GroupCondition.Code;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a connection was rejected in the handshake, with a message for the
 * operators of both ends.
 *
 * @param message a description of the problem and its remedy
 */
public record Refusal(Reason reason, String message) {

	public static Refusal version(int version, String supported) {
		return new Refusal(Reason.VERSION,
				"Protocol version " + version + " is not compatible with this group, which uses " + supported
						+ ". Run the same release as the other members, or a later one");
	}

	public static Refusal unauthorized(ConnectionRole role, String who) {
		String remedy = (role == ConnectionRole.CLIENT)
				? "vr.client.secret. Set the same vr.client.secret on all "
						+ "members and clients, or remove it everywhere to use vr.transport.secret instead"
				: "vr.transport.secret. Set the same vr.transport.secret on all members, but never on an instance that runs a copy of a storage directory";
		return new Refusal(Reason.UNAUTHORIZED, capitalize(who) + " does not have the same " + remedy);
	}

	static String capitalize(String text) {
		return Character.toUpperCase(text.charAt(0)) + text.substring(1);
	}

	/**
	 * The reason why one end of a connection refuses the other.
	 */
	public enum Reason {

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
		public @Nullable Code conditionCode() {
			return this.conditionCode;
		}

		/**
		 * Return whether a refusal for this reason is sent only after authentication, and
		 * must therefore be signed.
		 */
		public boolean needsProof() {
			return this == GROUP_MISMATCH || this == MEMBER_MISMATCH || this == DUPLICATE_MEMBER || this == NOT_THERE;
		}

	}

}
