package dev.viewstamped.internal.io.transport;

import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Translates the message fields that protocol 12 removed or replaced. Delete this class
 * when {@link Versions#OLDEST_PROTOCOL} reaches 12.
 */
final class LegacyMessageFields {

	private static final int REPLACED_IN = 12;

	private LegacyMessageFields() {
	}

	/**
	 * Write the early-commit flag and the crash vector. Older versions have no flag, and
	 * signal an early commit by a crash vector that is not empty.
	 */
	static void writeCommitRule(FrameWriter out, boolean earlyCommit, CrashVector crashVector) {
		if (out.version() >= REPLACED_IN) {
			out.writeBoolean(earlyCommit);
			FieldCodec.write(out, crashVector);
		}
		else if (earlyCommit) {
			FieldCodec.write(out, (crashVector.length() > 0) ? crashVector : CrashVector.of(0));
		}
		else {
			FieldCodec.write(out, CrashVector.of());
		}
	}

	/**
	 * Read the early-commit flag, and leave the reader at the crash vector.
	 */
	static boolean readEarlyCommit(FrameReader in) throws MalformedFrameException {
		return (in.version() >= REPLACED_IN) ? in.readBoolean() : in.peekByte() != 0;
	}

	/**
	 * Write the backup that replies instead of the primary, if the version has the field.
	 */
	static void writeReplier(FrameWriter out, int memberId) {
		if (out.version() < REPLACED_IN) {
			out.writeNumberOrNone(memberId);
		}
	}

	static int readReplier(FrameReader in) throws MalformedFrameException {
		return (in.version() < REPLACED_IN) ? FieldCodec.readMemberIdOrNone(in) : Prepare.NO_REPLIER;
	}

}
