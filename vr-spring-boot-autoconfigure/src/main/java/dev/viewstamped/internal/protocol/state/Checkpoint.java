package dev.viewstamped.internal.protocol.state;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Digest;

import org.jspecify.annotations.Nullable;

/**
 * A checkpoint (VR Revisited §5.1): the state after a log entry, as a Merkle tree of
 * pages. Replicas that have executed the same entries have the same pages and digests.
 * Immutable, and safe for use by any thread.
 * <p>
 * The root page is a branch of the snapshot's trees by their names. Before them it has a
 * leaf that tells the format and the entry's viewstamp.
 */
public final class Checkpoint {

	private static final int ROOT_HEIGHT = 0xFF;

	/**
	 * Members compare the digests of their checkpoints: a release that changes it must
	 * not be taken for diverged while others run the one before.
	 */
	private static final String FORMAT = "vr checkpoint 4";

	private final Viewstamp viewstamp;

	private final Snapshot snapshot;

	private final Branch root;

	private final long newBytes;

	private Checkpoint(Viewstamp viewstamp, Snapshot snapshot, Branch root, long newBytes) {
		this.viewstamp = viewstamp;
		this.snapshot = snapshot;
		this.root = root;
		this.newBytes = newBytes;
	}

	/**
	 * Make a checkpoint: encode and digest the pages that no earlier checkpoint has. That
	 * takes time, so call it on no loop. Others may use the snapshot meanwhile, and the
	 * maps that it is of may change.
	 * @param viewstamp identity of the last entry whose effects are in the snapshot
	 * @param snapshot the state
	 * @return the checkpoint
	 */
	public static Checkpoint take(Viewstamp viewstamp, Snapshot snapshot) {
		int width = 1 + snapshot.trees().size();
		byte[][] names = new byte[width][];
		Page[] pages = new Page[width];
		names[0] = new byte[0];
		pages[0] = header(viewstamp);
		int index = 1;
		for (SortedMap.Entry<String, PageTree> tree : snapshot.trees().entrySet()) {
			names[index] = tree.getKey().getBytes(StandardCharsets.UTF_8);
			pages[index] = tree.getValue().root();
			index++;
		}
		Branch root = new Branch(PageBytes.of(ROOT_HEIGHT, names, Branch.noDigests(width)), null, pages, null);
		Digester digester = new Digester();
		root.seal(digester);
		return new Checkpoint(viewstamp, snapshot, root, digester.bytes());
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
	 * A checkpoint of pages that came from elsewhere.
	 * @throws IllegalStateException if another version of this library has written it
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
				new Snapshot(trees), root, 0);
	}

	/**
	 * Identity of the last entry whose effects are in the checkpoint.
	 * @return the viewstamp
	 */
	public Viewstamp viewstamp() {
		return this.viewstamp;
	}

	/**
	 * The op-number up to which the checkpoint holds the effects of the log.
	 * @return the op-number
	 */
	public long opNumber() {
		return this.viewstamp.opNumber();
	}

	/**
	 * Digest of the root page, and so of all that the checkpoint holds.
	 * @return the digest
	 */
	public Digest digest() {
		return Objects.requireNonNull(this.root.digest());
	}

	/**
	 * The state.
	 * @return the snapshot
	 */
	public Snapshot snapshot() {
		return this.snapshot;
	}

	/**
	 * How much of the state is in memory for this checkpoint beside earlier ones.
	 * @return bytes of the pages that were encoded for it; 0 if it came from elsewhere
	 */
	public long newBytes() {
		return this.newBytes;
	}

	/**
	 * Find a page.
	 * @param path the child to go to at each level, to the page above it; empty for the
	 * root page, which is child 0 of nothing
	 * @param child which child of the page above it is
	 * @return its bytes, not to be changed; {@code null} if there is no such page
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
	 * Write the checkpoint: its pages from the root page down, each before its children.
	 * @param out where they go, in small pieces; not closed
	 * @throws IOException if that fails
	 */
	public void write(OutputStream out) throws IOException {
		CheckpointStream.write(this.root, out);
	}

	/**
	 * Read what {@link #write} has written, and verify it.
	 * @param digest digest of the checkpoint
	 * @param in where it comes from, in small pieces; read to the end of the checkpoint
	 * and no further, not closed
	 * @return the checkpoint
	 * @throws IOException if that fails, or what is read is not the checkpoint
	 * @throws IllegalStateException if it is, but another version of this library has
	 * written it
	 */
	public static Checkpoint read(Digest digest, InputStream in) throws IOException {
		return of(new CheckpointStream(in).read(digest));
	}

	Branch root() {
		return this.root;
	}

}
