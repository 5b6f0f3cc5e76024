package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ref.Cleaner;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;

import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import dev.viewstamped.internal.protocol.state.PageOverflow;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file for the old pages that have no room in the heap. It exists only while
 * it has pages, is unlinked at once where the system allows that, and is encrypted with a
 * key that only this object has. Each batch of pages occupies some blocks, which are
 * reused once the garbage collector has found the batch unreachable.
 * <p>
 * The file is not a channel, because interrupting one reader would close a channel for
 * all.
 */
public final class OverflowFile implements PageOverflow {

	private static final Log logger = NonBlockingLog.of(OverflowFile.class);

	private static final int BLOCK_BYTES = 16 * 1024;

	private static final int AES_BYTES = 16;

	private final Path directory;

	private final long maxBytes;

	private final SecretKeySpec key;

	private final ThreadFactory threads;

	private final BitSet usedBlocks = new BitSet();

	private volatile long usedBytes;

	private @Nullable OpenFile file;

	private long storedPages;

	private boolean failing;

	/**
	 * Create an instance without touching the directory.
	 * @param maxBytes the maximum size of the file. Reads may fill three quarters of it
	 * @param random generates the key
	 */
	public OverflowFile(Path directory, long maxBytes, RandomGenerator random, ThreadFactory threads) {
		byte[] secret = new byte[AES_BYTES];
		random.nextBytes(secret);
		this.directory = directory;
		this.maxBytes = maxBytes;
		this.key = new SecretKeySpec(secret, "AES");
		this.threads = threads;
	}

	@Override
	public long usedBytes() {
		return this.usedBytes;
	}

	@Override
	public synchronized List<Supplier<byte[]>> store(List<byte[]> pages, boolean forRead) {
		int blockCount = Math.ceilDiv(pages.stream().mapToInt((page) -> page.length).sum(), BLOCK_BYTES);
		if (this.usedBytes + (long) blockCount * BLOCK_BYTES > (forRead ? this.maxBytes / 4 * 3 : this.maxBytes)) {
			if (!forRead) {
				warnOnce("the file has reached its bound of %s MB".formatted(this.maxBytes >> 20),
						"Check for backups or state transfers that hang");
			}
			return List.of();
		}
		int[] blocks = allocate(blockCount);
		try {
			List<Supplier<byte[]>> readers = write(pages, blocks);
			this.failing = false;
			return readers;
		}
		catch (IOException | GeneralSecurityException ex) {
			release(blocks);
			warnOnce(ex.toString(),
					"Check that the directory is writable and has %s MB free".formatted(this.maxBytes >> 20));
			return List.of();
		}
	}

	@Override
	public synchronized boolean isFailing() {
		return this.failing;
	}

	@Override
	public void collectGarbage() {
		System.gc();
	}

	private void warnOnce(String reason, String remedy) {
		if (!this.failing) {
			logger.warn(
					"Old pages of the state cannot be written to a temporary file in %s: %s. Once they have no room in the heap, writes and state transfers wait, and long reads are ended. %s"
						.formatted(this.directory, reason, remedy));
		}
		this.failing = true;
	}

	private int[] allocate(int blockCount) {
		int[] blocks = new int[blockCount];
		for (int i = 0; i < blockCount; i++) {
			blocks[i] = this.usedBlocks.nextClearBit((i > 0) ? blocks[i - 1] : 0);
			this.usedBlocks.set(blocks[i]);
		}
		this.usedBytes = (long) this.usedBlocks.cardinality() * BLOCK_BYTES;
		return blocks;
	}

	private List<Supplier<byte[]>> write(List<byte[]> pages, int[] blocks)
			throws IOException, GeneralSecurityException {
		OpenFile open = open();
		byte[] encrypted = new byte[blocks.length * BLOCK_BYTES];
		// Only the readers refer to this copy, so it is garbage when they all are
		int[] batch = blocks.clone();
		List<Supplier<byte[]>> readers = new ArrayList<>();
		int end = 0;
		for (byte[] page : pages) {
			long number = ++this.storedPages;
			int offset = end;
			int length = page.length;
			int checksum = checksum(page);
			end += cipher(open, number).doFinal(page, 0, length, encrypted, offset);
			readers.add(() -> read(batch, offset, length, number, checksum));
		}
		for (int i = 0; i < blocks.length; i++) {
			open.data().seek((long) blocks[i] * BLOCK_BYTES);
			open.data().write(encrypted, i * BLOCK_BYTES, BLOCK_BYTES);
		}
		open.cleaner().register(batch, () -> release(blocks));
		return readers;
	}

	private synchronized byte[] read(int[] blocks, int offset, int length, long number, int checksum) {
		OpenFile open = Objects.requireNonNull(this.file);
		try {
			byte[] encrypted = new byte[length];
			for (int done = 0; done < length;) {
				int start = (offset + done) % BLOCK_BYTES;
				int part = Math.min(length - done, BLOCK_BYTES - start);
				open.data().seek((long) blocks[(offset + done) / BLOCK_BYTES] * BLOCK_BYTES + start);
				open.data().readFully(encrypted, done, part);
				done += part;
			}
			byte[] page = cipher(open, number).doFinal(encrypted);
			if (checksum(page) != checksum) {
				throw new IOException("The page does not match its checksum");
			}
			return page;
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException(
					"An old page of the state cannot be read from its temporary file in %s. Check the disk"
						.formatted(this.directory),
					ex);
		}
	}

	private OpenFile open() throws IOException, GeneralSecurityException {
		if (this.file == null) {
			Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
			Path path = Files.createTempFile(this.directory, "vr-old-pages-", null);
			RandomAccessFile data = new RandomAccessFile(path.toFile(), "rw");
			// Windows cannot delete an open file, so it is deleted there when it is
			// closed
			this.file = new OpenFile(path.toFile().delete() ? null : path, data, cipher, Cleaner.create(this.threads));
		}
		return this.file;
	}

	/** Return the cipher for a page. In counter mode, it both encrypts and decrypts. */
	private Cipher cipher(OpenFile open, long pageNumber) throws GeneralSecurityException {
		open.cipher()
			.init(Cipher.ENCRYPT_MODE, this.key,
					new IvParameterSpec(ByteBuffer.allocate(AES_BYTES).putLong(pageNumber).array()));
		return open.cipher();
	}

	private static int checksum(byte[] page) {
		CRC32C crc = new CRC32C();
		crc.update(page);
		return (int) crc.getValue();
	}

	private synchronized void release(int[] blocks) {
		Arrays.stream(blocks).forEach(this.usedBlocks::clear);
		this.usedBytes = (long) this.usedBlocks.cardinality() * BLOCK_BYTES;
		OpenFile open = this.file;
		if (open == null || !this.usedBlocks.isEmpty()) {
			return;
		}
		this.file = null;
		try {
			open.data().close();
			if (open.path() != null) {
				Files.deleteIfExists(open.path());
			}
		}
		catch (IOException ex) {
			logger.warn("The temporary file for old pages in " + this.directory + " cannot be removed", ex);
		}
	}

	private record OpenFile(@Nullable Path path, RandomAccessFile data, Cipher cipher, Cleaner cleaner) {
	}

}
