package dev.viewstamped.internal.protocol.state;

import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * A backup of a group, and its format. Numbers are big-endian.
 *
 * <pre>
 * 8 bytes  "VRBKDATA"
 * 4 bytes  the format
 * 2 bytes  the length of the header
 *          the header
 * 4 bytes  CRC-32C of all of the above
 *          the checkpoint
 * 4 bytes  CRC-32C of the checkpoint
 * </pre>
 *
 * Later formats must keep this layout up to the first checksum, so that every release can
 * tell a newer format from a damaged file. The last checksum lets a reader verify the
 * whole file in constant memory, before it trusts any length in the checkpoint.
 * <p>
 * In place of the checkpoint, the backup of an application with several groups has one
 * <em>part</em> for each group, which is a complete file itself.
 *
 * @param header the header
 * @param checkpoint the applied state, including the protocol's own metadata
 */
public record BackupFile(BackupHeader header, Checkpoint checkpoint) {

	private static final byte[] MAGIC = "VRBKDATA".getBytes(StandardCharsets.US_ASCII);

	private static final int FORMAT = 1;

	private static final int PREFIX_BYTES = MAGIC.length + Integer.BYTES + Short.BYTES;

	/**
	 * The length of the header without the name of the group, which is its last field.
	 */
	private static final int FIXED_HEADER_BYTES = 9 * Long.BYTES + Digester.LENGTH + Integer.BYTES;

	private static final int MAX_HEADER_BYTES = 0xFFFF;

	private static final int CHECKSUM_BYTES = Integer.BYTES;

	private static final int BUFFER_BYTES = 64 * 1024;

	/**
	 * Create a backup.
	 * @param group the name of the group
	 * @param groupId the ID of the group
	 * @param timestampNanos the replicated time of the checkpoint's last entry
	 * @param versions the versions that the group had agreed on at that entry
	 * @param takenAt the time of the replica's clock
	 * @param checkpoint the state
	 */
	public static BackupFile of(String group, UUID groupId, long timestampNanos, Versions versions, Instant takenAt,
			Checkpoint checkpoint) {
		return new BackupFile(new BackupHeader(group, groupId, checkpoint.viewstamp(), timestampNanos, versions,
				Instant.ofEpochMilli(takenAt.toEpochMilli()), checkpoint.digest(),
				CheckpointStream.length(checkpoint.root()), 0), checkpoint);
	}

	/**
	 * Return the length of the file that starts with the given header.
	 */
	public static long sizeBytes(BackupHeader header) {
		return encode(header).length + header.checkpointBytes() + CHECKSUM_BYTES;
	}

	/**
	 * Write the file, page by page.
	 * @param out the target, which receives many small writes and is not closed
	 * @throws IOException if writing fails
	 */
	public void write(OutputStream out) throws IOException {
		out.write(encode(this.header));
		CheckedOutputStream checked = new CheckedOutputStream(out, new CRC32C());
		this.checkpoint.write(checked);
		new DataOutputStream(out).writeInt((int) checked.getChecksum().getValue());
	}

	/**
	 * Write a file that combines the backups of all groups, verifying each backup.
	 * @param header the {@linkplain BackupHeader#combining header} of the file
	 * @param parts the backup of each group, in the order of their numbers
	 * @param out the target, which is not closed
	 * @throws IOException if a part is not valid, or reading or writing fails
	 */
	public static void combine(BackupHeader header, List<? extends InputStream> parts, OutputStream out)
			throws IOException {
		out.write(encode(header));
		CheckedOutputStream checked = new CheckedOutputStream(out, new CRC32C());
		for (InputStream part : parts) {
			verify(new CopyingStream(part, checked));
		}
		new DataOutputStream(out).writeInt((int) checked.getChecksum().getValue());
	}

	/**
	 * Read and verify only the header of one group's backup.
	 * @param in the start of the file, which is left at the group's checkpoint
	 * @param number the number of the group
	 * @throws InvalidBackupException if the file has no valid header for that group
	 * @throws IOException if reading fails
	 */
	public static BackupHeader readHeader(InputStream in, int number) throws IOException {
		BackupHeader file = readHeader(in);
		if (number >= file.groups()) {
			throw new InvalidBackupException(("The backup has no group %s. It was taken when the application had %s. "
					+ "Restore those groups only, and start further ones without vr.restore.from afterwards")
				.formatted(number, (file.groups() > 1) ? "the groups 0 to " + (file.groups() - 1) : "only group 0"));
		}
		if (file.parts() == 0) {
			return file;
		}
		try {
			BackupHeader part = readHeader(in);
			for (int skipped = 0; skipped < number; skipped++) {
				in.skipNBytes(part.checkpointBytes() + CHECKSUM_BYTES);
				part = readHeader(in);
			}
			return part;
		}
		catch (EOFException | InvalidBackupException ex) {
			throw new InvalidBackupException(
					"The backup is incomplete or damaged: the part of group %s cannot be found. Use another file"
						.formatted(number),
					ex);
		}
	}

	/**
	 * Read and verify only the header of a file.
	 * @param in the start of the file
	 * @throws InvalidBackupException if the file does not start with a valid header
	 * @throws IOException if reading fails
	 */
	public static BackupHeader readHeader(InputStream in) throws IOException {
		byte[] prefix = in.readNBytes(PREFIX_BYTES);
		if (prefix.length == 0) {
			throw new InvalidBackupException("The file is empty. Take the backup again, and check its HTTP status");
		}
		int known = Math.min(prefix.length, MAGIC.length);
		if (!Arrays.equals(prefix, 0, known, MAGIC, 0, known)) {
			throw new InvalidBackupException("The file is not a backup: it does not start with 'VRBKDATA'. "
					+ "It may be compressed, or hold an error response that was saved in place of the backup");
		}
		if (prefix.length < PREFIX_BYTES) {
			throw endsInHeader();
		}
		int length = Short.toUnsignedInt(ByteBuffer.wrap(prefix).getShort(PREFIX_BYTES - Short.BYTES));
		byte[] rest = in.readNBytes(length + CHECKSUM_BYTES);
		if (rest.length < length + CHECKSUM_BYTES) {
			throw endsInHeader();
		}
		CRC32C checksum = new CRC32C();
		checksum.update(prefix);
		checksum.update(rest, 0, length);
		if (ByteBuffer.wrap(rest).getInt(length) != (int) checksum.getValue()) {
			throw damaged("its header does not match its checksum");
		}
		int format = ByteBuffer.wrap(prefix).getInt(MAGIC.length);
		if (format != FORMAT) {
			throw new InvalidBackupException(("The backup has format %s, but this release reads only up to format %s. "
					+ "Use the release that took the backup, or a later one")
				.formatted(format, FORMAT));
		}
		if (length < FIXED_HEADER_BYTES) {
			throw damaged("its header is too short");
		}
		return decode(ByteBuffer.wrap(rest, 0, length));
	}

	/**
	 * Verify every byte of a file, in constant memory.
	 * @param in the start of the file, which is read to its end
	 * @throws InvalidBackupException if the file is not a complete, undamaged backup
	 * @throws IOException if reading fails
	 */
	public static BackupHeader verify(InputStream in) throws IOException {
		BackupHeader header = readHeader(in);
		CRC32C checksum = new CRC32C();
		byte[] buffer = new byte[BUFFER_BYTES];
		long remaining = header.checkpointBytes();
		while (remaining > 0) {
			int read = in.read(buffer, 0, (int) Math.min(remaining, buffer.length));
			if (read < 0) {
				throw incomplete(header, remaining + CHECKSUM_BYTES);
			}
			checksum.update(buffer, 0, read);
			remaining -= read;
		}
		byte[] stored = in.readNBytes(CHECKSUM_BYTES);
		if (stored.length < CHECKSUM_BYTES) {
			throw incomplete(header, CHECKSUM_BYTES - stored.length);
		}
		if (ByteBuffer.wrap(stored).getInt() != (int) checksum.getValue()) {
			throw damaged("its state does not match its checksum");
		}
		if (in.read() >= 0) {
			throw new InvalidBackupException(("The file has more data after the end of the backup, which is %s bytes "
					+ "long. Something was appended to it. Use another file")
				.formatted(sizeBytes(header)));
		}
		return header;
	}

	/**
	 * Read the backup of one group. The whole file is {@linkplain #verify verified}
	 * first, so a damaged file does not fill the heap, and no group is restored from it.
	 * Each page is then compared with its digest.
	 * @param source opens the file, which is read more than once
	 * @param number the number of the group
	 * @throws InvalidBackupException if the file is not a complete, undamaged backup of
	 * that group that this release can read
	 * @throws IOException if reading fails
	 */
	public static BackupFile read(Source source, int number) throws IOException {
		BackupHeader header;
		try (InputStream in = source.open()) {
			header = readHeader(in, number);
		}
		try (InputStream in = source.open()) {
			verify(in);
		}
		checkProtocol(header);
		try (InputStream in = source.open()) {
			if (!readHeader(in, number).equals(header)) {
				throw new InvalidBackupException("The file was replaced while it was being read. Try again");
			}
			return new BackupFile(header, readCheckpoint(header, in));
		}
	}

	static void checkProtocol(BackupHeader header) throws InvalidBackupException {
		if (header.versions().protocol() > Versions.NEWEST_PROTOCOL) {
			throw new InvalidBackupException(("The backup requires protocol %s, but this release supports only up to "
					+ "protocol %s. Use the release that took the backup, or a later one")
				.formatted(header.versions().protocol(), Versions.NEWEST_PROTOCOL));
		}
	}

	private static Checkpoint readCheckpoint(BackupHeader header, InputStream in) throws IOException {
		Checkpoint checkpoint;
		try {
			checkpoint = Checkpoint.read(header.digest(), in);
		}
		catch (MalformedDataException | IllegalStateException ex) {
			throw new InvalidBackupException("The state in the backup cannot be read. " + ex.getMessage(), ex);
		}
		if (!checkpoint.viewstamp().equals(header.viewstamp())
				|| CheckpointStream.length(checkpoint.root()) != header.checkpointBytes()) {
			throw damaged("its header does not describe its state");
		}
		return checkpoint;
	}

	private static byte[] encode(BackupHeader header) {
		byte[] group = header.group().getBytes(StandardCharsets.UTF_8);
		int length = FIXED_HEADER_BYTES + group.length;
		if (length > MAX_HEADER_BYTES) {
			throw new IllegalArgumentException("The name of the group is too long: %s bytes".formatted(group.length));
		}
		ByteBuffer out = ByteBuffer.allocate(PREFIX_BYTES + length + CHECKSUM_BYTES);
		out.put(MAGIC).putInt(FORMAT).putShort((short) length);
		out.putLong(header.groupId().getMostSignificantBits()).putLong(header.groupId().getLeastSignificantBits());
		out.putLong(header.viewstamp().epoch()).putLong(header.viewstamp().view()).putLong(header.opNumber());
		out.putLong(header.timestampNanos());
		out.putInt(header.versions().protocol()).putInt(header.versions().level());
		out.putLong(header.takenAt().toEpochMilli());
		out.put(Digester.bytes(header.digest()));
		out.putLong(header.checkpointBytes());
		out.putInt(header.parts());
		out.put(group);
		CRC32C checksum = new CRC32C();
		checksum.update(out.array(), 0, out.position());
		return out.putInt((int) checksum.getValue()).array();
	}

	private static BackupHeader decode(ByteBuffer in) {
		UUID groupId = new UUID(in.getLong(), in.getLong());
		Viewstamp viewstamp = new Viewstamp(in.getLong(), in.getLong(), in.getLong());
		long timestampNanos = in.getLong();
		Versions versions = new Versions(in.getInt(), in.getInt());
		Instant takenAt = Instant.ofEpochMilli(in.getLong());
		Digest digest = new Digest(in.getLong(), in.getLong(), in.getLong(), in.getLong());
		long checkpointBytes = in.getLong();
		int parts = in.getInt();
		return new BackupHeader(StandardCharsets.UTF_8.decode(in).toString(), groupId, viewstamp, timestampNanos,
				versions, takenAt, digest, checkpointBytes, parts);
	}

	private static InvalidBackupException endsInHeader() {
		return new InvalidBackupException("The backup is incomplete: it ends within its header. Use another file");
	}

	private static InvalidBackupException incomplete(BackupHeader header, long missingBytes) {
		long size = sizeBytes(header);
		return new InvalidBackupException(
				"The backup is incomplete: it has %s of %s bytes. Its transfer was cut short. Use another file"
					.formatted(size - missingBytes, size));
	}

	static InvalidBackupException damaged(String reason) {
		return new InvalidBackupException("The backup is damaged: " + reason + ". Use another file");
	}

	/**
	 * The bytes of a file, which can be read more than once.
	 */
	@FunctionalInterface
	public interface Source {

		/**
		 * Open the file at its start.
		 * @return a buffered stream
		 * @throws IOException if the file cannot be opened
		 */
		InputStream open() throws IOException;

	}

	/**
	 * Input stream that also writes every byte it reads to an output stream.
	 */
	private static final class CopyingStream extends InputStream {

		private final InputStream in;

		private final OutputStream copy;

		CopyingStream(InputStream in, OutputStream copy) {
			this.in = in;
			this.copy = copy;
		}

		@Override
		public int read() throws IOException {
			int value = this.in.read();
			if (value >= 0) {
				this.copy.write(value);
			}
			return value;
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			int count = this.in.read(bytes, offset, length);
			if (count > 0) {
				this.copy.write(bytes, offset, count);
			}
			return count;
		}

	}

}
