package dev.viewstamped.internal.protocol.codec;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Reads and writes the formats of protocol 11 and older, for groups that have not
 * upgraded yet and for old files. All code that exists only for those formats is here.
 * <p>
 * Old checkpoints and membership entries have the same fields in the same order as
 * {@link ModelCodec}, but use the fixed-width primitives of {@link DataOutputStream}. Old
 * messages have a field that protocol 12 removed, and lack the early-commit flag.
 */
public final class LegacyFormats {

	private static final int REPLACED_IN = 12;

	/** The first byte of an old membership entry. Newer ones start with the version. */
	private static final int FIXED_WIDTH_ENTRY = 1;

	/** The fixed-width formats have no field that was added after this version. */
	private static final int FIXED_WIDTH_FIELDS = 9;

	private static final int INITIAL_BYTES = 256;

	private LegacyFormats() {
	}

	/**
	 * Create a writer for the protocol section of a checkpoint.
	 * @param protocol the version that the group had agreed on at the checkpoint
	 * @return the writer
	 */
	public static ByteWriter checkpointWriter(int protocol) {
		return (protocol >= REPLACED_IN) ? new ByteWriter(new byte[INITIAL_BYTES], protocol)
				: new FixedWidthWriter(false);
	}

	public static ByteReader checkpointReader(byte[] bytes, int offset, int protocol) {
		return (protocol >= REPLACED_IN) ? new ByteReader(bytes, offset, bytes.length - offset, protocol)
				: new FixedWidthReader(bytes, offset, false);
	}

	/**
	 * Create a writer for the payload of a membership entry, and write the format byte.
	 * @param protocol the version that the group has agreed on
	 * @return the writer
	 */
	public static ByteWriter membershipEntryWriter(int protocol) {
		boolean current = protocol >= REPLACED_IN;
		ByteWriter out = current ? new ByteWriter(new byte[INITIAL_BYTES], protocol) : new FixedWidthWriter(true);
		out.writeByte(current ? protocol : FIXED_WIDTH_ENTRY);
		return out;
	}

	public static ByteReader membershipEntryReader(byte[] payload) throws MalformedDataException {
		int format = new ByteReader(payload).readByte();
		if (format == FIXED_WIDTH_ENTRY) {
			return new FixedWidthReader(payload, 1, true);
		}
		if (format < REPLACED_IN || format > Versions.NEWEST_PROTOCOL) {
			throw new MalformedDataException("This release cannot read format " + format);
		}
		return new ByteReader(payload, 1, payload.length - 1, format);
	}

	/**
	 * Write the early-commit flag and the crash vector. Older versions have no flag, and
	 * signal an early commit by a crash vector that is not empty.
	 * @param out the writer
	 * @param earlyCommit the flag
	 * @param crashVector the crash vector
	 */
	public static void writeCommitRule(ByteWriter out, boolean earlyCommit, CrashVector crashVector) {
		if (out.version() >= REPLACED_IN) {
			out.writeBoolean(earlyCommit);
			ModelCodec.write(out, crashVector);
		}
		else if (earlyCommit) {
			ModelCodec.write(out, (crashVector.length() > 0) ? crashVector : CrashVector.of(0));
		}
		else {
			ModelCodec.write(out, CrashVector.of());
		}
	}

	/**
	 * Read the early-commit flag, and leave the reader at the crash vector.
	 * @param in the reader
	 * @return the flag
	 * @throws MalformedDataException if the flag is missing or invalid
	 */
	public static boolean readEarlyCommit(ByteReader in) throws MalformedDataException {
		return (in.version() >= REPLACED_IN) ? in.readBoolean() : in.peekByte() != 0;
	}

	/**
	 * Write the backup that replies instead of the primary, if the version has the field.
	 * @param out the writer
	 * @param memberId the backup, or {@link Prepare#NO_REPLIER}
	 */
	public static void writeReplier(ByteWriter out, int memberId) {
		if (out.version() < REPLACED_IN) {
			out.writeNumberOrNone(memberId);
		}
	}

	public static int readReplier(ByteReader in) throws MalformedDataException {
		return (in.version() < REPLACED_IN) ? ModelCodec.readMemberIdOrNone(in) : Prepare.NO_REPLIER;
	}

	private static final class FixedWidthWriter extends ByteWriter {

		private final boolean oneByteListSizes;

		private FixedWidthWriter(boolean oneByteListSizes) {
			super(new byte[INITIAL_BYTES], FIXED_WIDTH_FIELDS);
			this.oneByteListSizes = oneByteListSizes;
		}

		@Override
		public void writeNumber(long value) {
			writeLong(value);
		}

		@Override
		public void writeNumber(int value) {
			writeInt(value);
		}

		@Override
		void writeListSize(int size) {
			if (this.oneByteListSizes) {
				writeByte(size);
			}
			else {
				writeInt(size);
			}
		}

		@Override
		public void writeString(String value) {
			ByteArrayOutputStream encoded = new ByteArrayOutputStream();
			try {
				new DataOutputStream(encoded).writeUTF(value);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			writeRaw(encoded.toByteArray());
		}

	}

	private static final class FixedWidthReader extends ByteReader {

		private final byte[] bytes;

		private final boolean oneByteListSizes;

		private FixedWidthReader(byte[] bytes, int offset, boolean oneByteListSizes) {
			super(bytes, offset, bytes.length - offset, FIXED_WIDTH_FIELDS);
			this.bytes = bytes;
			this.oneByteListSizes = oneByteListSizes;
		}

		@Override
		public long readNumber() throws MalformedDataException {
			return requireInRange(readLong(), Long.MAX_VALUE);
		}

		@Override
		public int readNumber(int max) throws MalformedDataException {
			return (int) requireInRange(readInt(), max);
		}

		@Override
		int readListSize(int max) throws MalformedDataException {
			return (int) requireInRange(this.oneByteListSizes ? readByte() : readInt(), max);
		}

		@Override
		public String readString(int maxBytes) throws MalformedDataException {
			int length = (int) requireInRange(readByte() << Byte.SIZE | readByte(), maxBytes);
			int start = skip(length) - Short.BYTES;
			try {
				return new DataInputStream(new ByteArrayInputStream(this.bytes, start, Short.BYTES + length)).readUTF();
			}
			catch (IOException ex) {
				throw new MalformedDataException("A string is not valid modified UTF-8");
			}
		}

	}

}
