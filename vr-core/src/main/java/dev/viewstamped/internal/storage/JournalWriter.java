package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * Appends checksummed records to the active journal segment through a reusable buffer,
 * and makes them durable with a single fsync. The records between two fsyncs form a
 * batch, which never spans segments.
 */
final class JournalWriter {

	private static final int WRITE_BYTES = 1 << 20;

	private final StorageDirectory directory;

	private final RecordFrame frame = new RecordFrame();

	private final ByteWriter buffer = new ByteWriter(1 << 16);

	private final SegmentHeader header;

	private final String fileName;

	private long written;

	private long synced;

	private long maxOpNumber;

	private long freshEnd;

	private int recordStart;

	private @Nullable Fingerprint lastRecord;

	private @Nullable Fingerprint lastSynced;

	/** The synced record that the next {@link #isUntouched()} expects in the file. */
	private @Nullable Fingerprint checked;

	private JournalWriter(StorageDirectory directory, SegmentHeader header) {
		this.directory = directory;
		this.header = header;
		this.fileName = SegmentHeader.fileName(header.segment());
	}

	/**
	 * Start a segment, which is not yet durable.
	 */
	static JournalWriter start(StorageDirectory directory, SegmentHeader header, PersistentState persistentState)
			throws IOException {
		JournalWriter writer = new JournalWriter(directory, header);
		header.write(writer.buffer);
		writer.persist(persistentState);
		writer.write();
		writer.freshEnd = writer.position();
		return writer;
	}

	SegmentHeader header() {
		return this.header;
	}

	long position() {
		return this.written + this.buffer.position();
	}

	boolean isSynced() {
		return position() == this.synced;
	}

	/**
	 * Return whether the segment contains only its header and the initial persistent
	 * state.
	 */
	boolean isFresh() {
		return position() == this.freshEnd;
	}

	Segment segment() {
		return new Segment(this.header.segment(), position(), this.maxOpNumber);
	}

	void append(Entry entry) throws IOException {
		start(RecordType.ENTRY);
		ModelCodec.write(this.buffer, entry);
		finish();
		this.maxOpNumber = Math.max(this.maxOpNumber, entry.opNumber());
	}

	void persist(PersistentState persistentState) throws IOException {
		start(RecordType.PERSISTENT_STATE);
		PersistentStateCodec.write(this.buffer, persistentState);
		finish();
	}

	void commit(long commitNumber) throws IOException {
		start(RecordType.COMMIT);
		this.buffer.writeNumber(commitNumber);
		finish();
	}

	void replace(long keepUpTo, List<Entry> suffix, PersistentState persistentState) throws IOException {
		start(RecordType.REPLACE_BEGIN);
		this.buffer.writeNumber(keepUpTo);
		finish();
		for (Entry entry : suffix) {
			append(entry);
		}
		persist(persistentState);
		start(RecordType.REPLACE_END);
		finish();
	}

	void write() throws IOException {
		if (this.buffer.position() == 0) {
			return;
		}
		this.directory.write(this.fileName, this.written, this.buffer.written());
		this.written += this.buffer.position();
		this.buffer.clear();
	}

	void sync() throws IOException {
		this.directory.sync(this.fileName);
		this.synced = this.written;
		this.lastSynced = this.lastRecord;
	}

	/**
	 * Check that no other process has truncated or overwritten the segment file. Each
	 * call remembers the last synced record, and the next call verifies that it is still
	 * in the file. A newer record could have been appended after the damage.
	 */
	boolean isUntouched() throws IOException {
		Fingerprint expected = (this.checked != null) ? this.checked : this.lastSynced;
		this.checked = this.lastSynced;
		if (expected == null) {
			return true;
		}
		ByteBuffer checksum = ByteBuffer.allocate(Integer.BYTES);
		this.directory.read(this.fileName, expected.position(), checksum);
		return checksum.getInt(0) == expected.checksum();
	}

	private void start(RecordType type) {
		this.recordStart = this.buffer.position();
		long batchStart = Math.max(this.synced, SegmentHeader.BYTES);
		this.buffer.writeInt(0);
		this.buffer.writeInt(0);
		this.buffer.writeInt(Math.toIntExact(batchStart / RecordFrame.ALIGNMENT));
		this.buffer.writeByte(type.code());
	}

	private void finish() throws IOException {
		int bodyBytes = this.buffer.position() - this.recordStart - RecordFrame.BYTES;
		if (bodyBytes > RecordFrame.MAX_BODY_BYTES) {
			throw new IOException("A record of %s bytes is too large for the journal".formatted(bodyBytes));
		}
		this.buffer.putInt(this.recordStart + Integer.BYTES, bodyBytes);
		long position = this.written + this.recordStart;
		int checksum = this.frame.checksum(this.header.generation(), this.header.segment(), position,
				this.buffer.buffer(), this.recordStart, bodyBytes);
		this.buffer.putInt(this.recordStart, checksum);
		this.lastRecord = new Fingerprint(position, checksum);
		// The buffer is always written at an aligned position, so padding it also aligns
		// the file
		this.buffer.pad(RecordFrame.ALIGNMENT);
		if (this.buffer.position() >= WRITE_BYTES) {
			write();
		}
	}

	private record Fingerprint(long position, int checksum) {
	}

}
