package dev.viewstamped.internal.protocol.state;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.internal.protocol.model.Digest;
import org.jspecify.annotations.Nullable;

/**
 * A map of a {@link BackupFile} that is read in place, one page at a time. The file can
 * only be read forwards, so lookups are fast only if their keys ascend, and no cursor
 * descends. Not thread-safe.
 */
public final class StoredTree implements Tree {

	private static final ValueLayout.OfInt PAGE_LENGTH = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.BIG_ENDIAN);

	/** The pages of the tree, as {@link CheckpointStream} writes them. */
	private final MemorySegment pages;

	private final long size;

	private final long entryBytes;

	private Scan lookups;

	private byte[] lastLookup = new byte[0];

	private StoredTree(MemorySegment pages, long size, long entryBytes) {
		this.pages = pages;
		this.size = size;
		this.entryBytes = entryBytes;
		this.lookups = new Scan(null);
	}

	/**
	 * Find the maps of one group, and compare each page with its digest.
	 * @param header the header of the group's backup
	 * @param checkpoint the bytes that follow the header, in a file that has been
	 * {@linkplain BackupFile#verify verified}
	 * @return the non-empty maps by name
	 * @throws InvalidBackupException if the state is damaged or of a later release
	 */
	public static Map<String, Tree> mapsOf(BackupHeader header, MemorySegment checkpoint)
			throws InvalidBackupException {
		BackupFile.checkProtocol(header);
		Verification verification = new Verification(checkpoint);
		byte[] root = verification.page(header.digest());
		Digest[] digests = Branch.digests(root);
		String format = new String(PageBytes.key(verification.page(digests[0]), 0), StandardCharsets.UTF_8);
		if (!format.equals(Checkpoint.FORMAT)) {
			throw new InvalidBackupException(
					"The state has the unknown format '%s'. Use the release that took the backup, or a later one"
						.formatted(format));
		}
		Map<String, Tree> maps = new TreeMap<>();
		for (int i = 1; i < digests.length; i++) {
			String name = new String(PageBytes.key(root, i), StandardCharsets.UTF_8);
			StoredTree tree = verification.tree(digests[i]);
			if (name.startsWith(Snapshot.MAP)) {
				maps.put(name.substring(Snapshot.MAP.length()), tree);
			}
		}
		return maps;
	}

	@Override
	public byte @Nullable [] get(byte[] key) {
		if (Arrays.compareUnsigned(key, this.lastLookup) < 0) {
			this.lookups = new Scan(null);
		}
		this.lastLookup = key;
		return this.lookups.seek(key) ? this.lookups.value() : null;
	}

	@Override
	public boolean contains(byte[] key) {
		return get(key) != null;
	}

	@Override
	public long size() {
		return this.size;
	}

	@Override
	public long sizeBytes() {
		return PageTree.sizeBytes(this.size, this.entryBytes);
	}

	@Override
	public Cursor cursor(byte @Nullable [] fromInclusive, byte @Nullable [] toExclusive, boolean descending) {
		if (descending) {
			throw new UnsupportedOperationException("A backup file can only be read forwards");
		}
		Scan scan = new Scan(toExclusive);
		if (fromInclusive != null) {
			scan.seek(fromInclusive);
			scan.index--;
		}
		return scan;
	}

	private static byte[] pageAt(MemorySegment pages, long offset) {
		return pages.asSlice(offset + Integer.BYTES, pages.get(PAGE_LENGTH, offset)).toArray(ValueLayout.JAVA_BYTE);
	}

	/**
	 * A cursor over the leaves, which the file has in the order of their keys.
	 */
	private final class Scan implements Cursor {

		private final byte @Nullable [] toExclusive;

		private long nextPage;

		private byte[] leaf = Leaf.EMPTY.bytes();

		private int index = -1;

		Scan(byte @Nullable [] toExclusive) {
			this.toExclusive = toExclusive;
		}

		/**
		 * Advance to the first entry whose key is not less than the given one.
		 * @return whether it has that key
		 */
		boolean seek(byte[] key) {
			int found;
			do {
				found = PageBytes.find(this.leaf, key);
				this.index = (found >= 0) ? found : -found - 1;
			}
			while (this.index == PageBytes.width(this.leaf) && nextLeaf());
			return found >= 0;
		}

		@Override
		public boolean next() {
			this.index++;
			while (this.index >= PageBytes.width(this.leaf)) {
				if (!nextLeaf()) {
					return false;
				}
			}
			return this.toExclusive == null || PageBytes.compare(this.leaf, this.index, this.toExclusive) < 0;
		}

		private boolean nextLeaf() {
			while (this.nextPage < StoredTree.this.pages.byteSize()) {
				byte[] page = pageAt(StoredTree.this.pages, this.nextPage);
				this.nextPage += Integer.BYTES + page.length;
				if (PageBytes.height(page) == 0) {
					this.leaf = page;
					this.index = 0;
					return true;
				}
			}
			return false;
		}

		@Override
		public byte[] key() {
			return PageBytes.key(this.leaf, this.index);
		}

		@Override
		public byte[] value() {
			return PageBytes.value(this.leaf, this.index);
		}

		@Override
		public <T> T key(RangeDecoder<T> decoder) {
			return PageBytes.key(this.leaf, this.index, decoder);
		}

		@Override
		public <T> T value(RangeDecoder<T> decoder) {
			return PageBytes.value(this.leaf, this.index, decoder);
		}

	}

	/**
	 * One pass over a checkpoint that verifies its pages, and keeps none of them.
	 */
	private static final class Verification {

		private final MemorySegment checkpoint;

		private final Digester digester = new Digester();

		private long offset;

		private long entries;

		private long entryBytes;

		Verification(MemorySegment checkpoint) {
			this.checkpoint = checkpoint;
		}

		StoredTree tree(Digest digest) throws InvalidBackupException {
			long start = this.offset;
			this.entries = 0;
			this.entryBytes = 0;
			subtree(digest);
			return new StoredTree(this.checkpoint.asSlice(start, this.offset - start), this.entries, this.entryBytes);
		}

		private void subtree(Digest digest) throws InvalidBackupException {
			byte[] page = page(digest);
			if (PageBytes.height(page) == 0) {
				this.entries += PageBytes.width(page);
				this.entryBytes += page.length - PageBytes.EMPTY_LENGTH;
				return;
			}
			for (Digest child : Branch.digests(page)) {
				subtree(child);
			}
		}

		byte[] page(Digest digest) throws InvalidBackupException {
			byte[] page = pageAt(this.checkpoint, this.offset);
			if (!this.digester.digest(page).equals(digest)) {
				throw BackupFile.damaged("a page does not match its digest");
			}
			this.offset += Integer.BYTES + page.length;
			return page;
		}

	}

}
