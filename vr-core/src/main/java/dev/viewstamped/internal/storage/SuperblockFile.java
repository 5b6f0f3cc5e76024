package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * The superblock file, which holds four copies of the superblock. Two copies are written
 * and synced before the other two, so a crash at any point leaves at least two valid
 * copies. The valid copy with the highest counter wins.
 * <p>
 * The number of the directory's format, and the first release that can read it, are at
 * the same offset in all formats, so that earlier releases can report them.
 */
final class SuperblockFile {

	static final String FILE = "superblock";

	static final int COPIES = 4;

	static final int BLOCK_BYTES = 4096;

	private static final String TEMP_FILE = FILE + ".tmp";

	/** The ASCII bytes of "VRVOLUME", with which each superblock slot starts. */
	private static final long MAGIC = 0x5652_564F_4C55_4D45L;

	private static final int HEADER_BYTES = Long.BYTES + 4 * Integer.BYTES;

	private final StorageDirectory directory;

	private final DirectoryFormat newest;

	private long counter;

	SuperblockFile(StorageDirectory directory, DirectoryFormat newest) {
		this.directory = directory;
		this.newest = newest;
	}

	boolean exists() throws IOException {
		return this.directory.size(FILE) >= 0;
	}

	/**
	 * Read the latest valid copy.
	 * @return the superblock, or {@code null} if the file is missing or has no valid copy
	 * @throws IOException if the file cannot be read
	 * @throws StorageException if the file has an unsupported format
	 */
	@Nullable Superblock read() throws IOException {
		if (!exists()) {
			return null;
		}
		Superblock latest = null;
		for (int copy = 0; copy < COPIES; copy++) {
			ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
			this.directory.read(FILE, (long) copy * BLOCK_BYTES, block);
			ByteReader body = body(block);
			if (body != null) {
				long found = body.readLong();
				DirectoryFormat format = format(block.getInt(Long.BYTES), body);
				if (found > this.counter) {
					this.counter = found;
					latest = Superblock.read(format, body);
				}
			}
		}
		return latest;
	}

	/**
	 * Overwrite the existing superblock in place.
	 * @throws IOException if an I/O error occurs
	 */
	void write(Superblock superblock) throws IOException {
		this.counter++;
		for (int copy = 0; copy < COPIES; copy++) {
			this.directory.write(FILE, (long) copy * BLOCK_BYTES, block(superblock));
			if (copy % 2 == 1) {
				this.directory.sync(FILE);
			}
		}
	}

	/**
	 * Create the file atomically, replacing any existing file that has no valid copy.
	 * @throws IOException if an I/O error occurs
	 */
	void create(Superblock superblock) throws IOException {
		create(superblock, FILE);
	}

	/**
	 * Create the file atomically under the given name.
	 * @throws IOException if an I/O error occurs
	 */
	void create(Superblock superblock, String name) throws IOException {
		this.counter++;
		this.directory.delete(TEMP_FILE);
		for (int copy = 0; copy < COPIES; copy++) {
			this.directory.write(TEMP_FILE, (long) copy * BLOCK_BYTES, block(superblock));
		}
		this.directory.sync(TEMP_FILE);
		this.directory.rename(TEMP_FILE, name);
		this.directory.syncDirectory();
	}

	private ByteBuffer block(Superblock superblock) {
		ByteWriter body = new ByteWriter(BLOCK_BYTES);
		body.writeLong(this.counter);
		body.writeString(superblock.format().release());
		superblock.write(body);
		ByteWriter out = new ByteWriter(BLOCK_BYTES);
		out.writeLong(MAGIC);
		out.writeInt(superblock.format().number());
		out.writeInt(body.position());
		out.writeInt(0);
		out.writeInt(0);
		out.writeRaw(body.buffer(), 0, body.position());
		CRC32C crc = new CRC32C();
		crc.update(out.buffer(), 0, out.position());
		out.putInt(HEADER_BYTES - Integer.BYTES, (int) crc.getValue());
		out.pad(BLOCK_BYTES);
		return out.written();
	}

	@SuppressWarnings("ByteBufferBackingArray") // The buffer is allocated on the heap
	private @Nullable ByteReader body(ByteBuffer block) {
		block.clear();
		long magic = block.getLong();
		int length = block.getInt(Long.BYTES + Integer.BYTES);
		if (magic != MAGIC || length < Long.BYTES || length > BLOCK_BYTES - HEADER_BYTES) {
			return null;
		}
		int checksumAt = HEADER_BYTES - Integer.BYTES;
		int checksum = block.getInt(checksumAt);
		block.putInt(checksumAt, 0);
		CRC32C crc = new CRC32C();
		crc.update(block.array(), 0, HEADER_BYTES + length);
		if (checksum != (int) crc.getValue()) {
			return null;
		}
		return new ByteReader(block.array(), HEADER_BYTES, length);
	}

	private DirectoryFormat format(int number, ByteReader body) throws MalformedDataException {
		String release = body.readString(BLOCK_BYTES);
		DirectoryFormat format = this.newest.forNumber(number);
		if (format == null) {
			throw new StorageException(
					"The directory %s was written in format %s, but this version of the library only reads up to format %s"
						.formatted(this.directory.location(), number, this.newest.number()),
					"Run the application with vr-spring-boot " + release
							+ " or later, or set vr.storage.directory to another directory",
					null);
		}
		return format;
	}

}
