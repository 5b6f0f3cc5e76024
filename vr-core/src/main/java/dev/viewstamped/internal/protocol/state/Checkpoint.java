package dev.viewstamped.internal.protocol.state;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint (VR Revisited §5.1), which is the state after a log entry as a Merkle tree
 * of pages. Replicas that have applied the same entries have the same pages and digests.
 * Immutable and thread-safe.
 * <p>
 * The root page is a branch that holds the snapshot's trees by name. Its first child is a
 * leaf that holds the format and the entry's viewstamp.
 */
public final class Checkpoint {

	private static final int ROOT_HEIGHT = 0xFF;

	/**
	 * The format marker, which is part of the checkpoint's digest. Members compare
	 * digests, so a release that changes the format must avoid being reported as diverged
	 * by members that run the previous release.
	 */
	static final String FORMAT = "vr checkpoint 1";

	private final Viewstamp viewstamp;

	private final Snapshot snapshot;

	private final Branch root;

	private Checkpoint(Viewstamp viewstamp, Snapshot snapshot, Branch root) {
		this.viewstamp = viewstamp;
		this.snapshot = snapshot;
		this.root = root;
	}

	/**
	 * Take a checkpoint by encoding and digesting the pages that no earlier checkpoint
	 * contains. This is slow, so do not call it on an event loop. Other threads may use
	 * the snapshot and modify its source maps in the meantime.
	 * @param viewstamp the viewstamp of the last entry that the snapshot includes
	 * @param snapshot the state
	 */
	public static Checkpoint take(Viewstamp viewstamp, Snapshot snapshot) {
		return take(viewstamp, snapshot, new Digester());
	}

	/**
	 * Take a checkpoint at a pace that the caller controls.
	 * @param viewstamp the viewstamp of the last entry that the snapshot includes
	 * @param snapshot the state
	 * @param onPage receives the length of each page that is encoded. It may block, or
	 * throw to abandon the checkpoint
	 */
	public static Checkpoint take(Viewstamp viewstamp, Snapshot snapshot, IntConsumer onPage) {
		return take(viewstamp, snapshot, new Digester(onPage));
	}

	private static Checkpoint take(Viewstamp viewstamp, Snapshot snapshot, Digester digester) {
		int width = 1 + snapshot.trees().size();
		byte[][] names = new byte[width][];
		Page[] pages = new Page[width];
		names[0] = new byte[0];
		pages[0] = header(viewstamp);
		int index = 1;
		for (Map.Entry<String, PageTree> tree : snapshot.trees().entrySet()) {
			names[index] = tree.getKey().getBytes(StandardCharsets.UTF_8);
			pages[index] = tree.getValue().root();
			index++;
		}
		Branch root = new Branch(PageBytes.of(ROOT_HEIGHT, names, Branch.noDigests(width)), null, pages, null);
		root.seal(digester);
		return new Checkpoint(viewstamp, snapshot, root);
	}

	private static Leaf header(Viewstamp viewstamp) {
		byte[] value = ByteBuffer.allocate(3 * Long.BYTES)
			.putLong(viewstamp.epoch())
			.putLong(viewstamp.view())
			.putLong(viewstamp.opNumber())
			.array();
		byte[][] keys = { FORMAT.getBytes(StandardCharsets.UTF_8) };
		return new Leaf(PageBytes.of(0, keys, new byte[][] { value }), null, null);
	}

	/**
	 * Create a checkpoint from pages that were received or loaded.
	 * @throws IllegalStateException if another version of this library wrote the
	 * checkpoint
	 */
	static Checkpoint of(Branch root) {
		Leaf header = (Leaf) root.child(0);
		String format = new String(PageBytes.key(header.bytes(), 0), StandardCharsets.UTF_8);
		if (!format.equals(FORMAT)) {
			throw new IllegalStateException(("The checkpoint has format '%s', but this version of vr-spring-boot "
					+ "reads '%s'. Run the same version on all members")
				.formatted(format, FORMAT));
		}
		ByteBuffer viewstamp = ByteBuffer.wrap(PageBytes.value(header.bytes(), 0));
		SortedMap<String, PageTree> trees = new TreeMap<>();
		for (int i = 1; i < root.width(); i++) {
			trees.put(new String(PageBytes.key(root.bytes(), i), StandardCharsets.UTF_8),
					new PageTree(root.child(i), root.child(i).entries(), root.child(i).entryBytes()));
		}
		return new Checkpoint(new Viewstamp(viewstamp.getLong(), viewstamp.getLong(), viewstamp.getLong()),
				new Snapshot(trees), root);
	}

	/**
	 * Return the viewstamp of the last entry that the checkpoint covers.
	 */
	public Viewstamp viewstamp() {
		return this.viewstamp;
	}

	/**
	 * Return the op-number of the last entry that the checkpoint covers.
	 */
	public long opNumber() {
		return this.viewstamp.opNumber();
	}

	/**
	 * Return the digest of the root page, which covers the entire checkpoint.
	 */
	public Digest digest() {
		return Objects.requireNonNull(this.root.digest());
	}

	public Snapshot snapshot() {
		return this.snapshot;
	}

	/**
	 * Find a page.
	 * @param path the child index at each level down to the page's parent. The root page
	 * has an empty path and index 0.
	 * @param child the index of the page in its parent
	 * @return the bytes of the page, which must not be modified, or {@code null} if there
	 * is no such page
	 */
	public byte @Nullable [] page(List<Integer> path, int child) {
		Page[] children = { this.root };
		for (int index : path) {
			if (index < 0 || index >= children.length || !(children[index] instanceof Branch branch)) {
				return null;
			}
			children = branch.children();
		}
		return (child >= 0 && child < children.length) ? children[child].bytes() : null;
	}

	/**
	 * Write the pages of the checkpoint, starting with the root and writing each page
	 * before its children.
	 * @param out the target stream, which receives many small writes and is not closed
	 * @throws IOException if writing fails
	 */
	public void write(OutputStream out) throws IOException {
		try {
			CheckpointStream.write(this.root, out);
		}
		finally {
			// The pages count as old pages only while their trees are reachable
			Reference.reachabilityFence(this);
		}
	}

	/**
	 * Read and verify a checkpoint that {@link #write} wrote.
	 * @param digest the expected digest of the checkpoint
	 * @param in the source stream. It is read in small pieces up to the end of the
	 * checkpoint, and is not closed.
	 * @throws MalformedDataException if the data does not match the digest
	 * @throws IOException if reading fails
	 * @throws IllegalStateException if the data matches but another version of this
	 * library wrote it
	 */
	public static Checkpoint read(Digest digest, InputStream in) throws IOException {
		return of(new CheckpointStream(in).read(digest));
	}

	Branch root() {
		return this.root;
	}

}
