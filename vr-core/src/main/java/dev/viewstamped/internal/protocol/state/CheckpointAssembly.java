package dev.viewstamped.internal.protocol.state;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

import dev.viewstamped.internal.protocol.model.Digest;
import org.jspecify.annotations.Nullable;

/**
 * Assembles a checkpoint on the receiving side of a state transfer. Tracks which pages of
 * the Merkle tree are missing, level by level from the root, and verifies the pages that
 * arrive. Each page lists the digests of its children, so received pages can be verified
 * and used as they are, and locally available pages are not requested. Not thread-safe,
 * but not bound to a particular thread.
 */
public final class CheckpointAssembly {

	private final Digester digester = new Digester();

	/** Complete subtrees from other checkpoints, by digest. */
	private final Map<Digest, Page> available = new HashMap<>();

	/** A synthetic set of sibling pages that contains only the root page. */
	private final Family top;

	/** The sets of sibling pages that still have missing pages, in request order. */
	private final Queue<Family> families = new ArrayDeque<>();

	/** The index of the next missing page among the siblings at the queue's head. */
	private int next;

	/** The bytes received so far of the next missing page, if it arrives in parts. */
	private final ByteArrayOutputStream partialPage = new ByteArrayOutputStream();

	private @Nullable Checkpoint checkpoint;

	/** The number of known missing pages that may have children. */
	private long missingBranches;

	private long missingLeaves;

	private long fetchedLeaves;

	private long fetchedBytes;

	/**
	 * Start assembling a checkpoint.
	 * @param digest the digest of the checkpoint
	 * @param available local checkpoints whose identical pages are reused
	 * @param earlier an abandoned earlier assembly whose received pages are also reused
	 */
	public CheckpointAssembly(Digest digest, List<Checkpoint> available, @Nullable CheckpointAssembly earlier) {
		available.forEach((other) -> offer(other.root()));
		if (earlier != null) {
			this.available.putAll(earlier.available);
			offer(earlier.top.pages[0]);
		}
		this.top = new Family(List.of(), new Digest[] { digest }, false);
		enqueue(this.top);
		finishIfComplete();
	}

	/**
	 * A range of adjacent missing pages.
	 *
	 * @param path the path of their parent, as in {@link Checkpoint#page}
	 * @param from the index of the first missing child
	 * @param to the index after the last missing child
	 */
	public record MissingPages(List<Integer> path, int from, int to) {

	}

	/**
	 * Return the pages that are known to be missing.
	 * @param limit the maximum number of pages
	 * @return the pages in the order in which {@link #accept} expects them, or an empty
	 * list if none is missing
	 */
	public List<MissingPages> missing(int limit) {
		List<MissingPages> missing = new ArrayList<>();
		int remaining = limit;
		for (Family family : this.families) {
			int from = family.missingFrom(0);
			while (from < family.pages.length && remaining > 0) {
				int to = from;
				while (to < family.pages.length && family.pages[to] == null && remaining > 0) {
					to++;
					remaining--;
				}
				missing.add(new MissingPages(family.path, from, to));
				from = family.missingFrom(to);
			}
			if (remaining == 0) {
				break;
			}
		}
		return missing;
	}

	/**
	 * Return how many bytes of the first missing page have already been received.
	 */
	public int offset() {
		return this.partialPage.size();
	}

	/**
	 * Accept received pages. An unexpected page is dropped, along with all pages after
	 * it.
	 * @param pages the first missing pages, in order; must not be modified afterwards
	 * @param rest the number of bytes of the last page that are still to come
	 * @return the number of pages accepted
	 * @throws IllegalStateException if another version of this library wrote the
	 * checkpoint, after which the assembly is unusable
	 */
	public int accept(List<byte[]> pages, int rest) {
		int useful = 0;
		for (byte[] page : pages) {
			Family family = this.families.peek();
			boolean last = useful == pages.size() - 1;
			if (family == null || !acceptPage(page, (last) ? rest : 0, family)) {
				return useful;
			}
			useful++;
		}
		finishIfComplete();
		return useful;
	}

	public boolean isComplete() {
		return this.checkpoint != null;
	}

	/**
	 * Return the assembled checkpoint.
	 * @return the checkpoint, which has the requested digest
	 * @throws IllegalStateException if pages are missing
	 */
	public Checkpoint checkpoint() {
		Checkpoint result = this.checkpoint;
		if (result == null) {
			throw new IllegalStateException("The checkpoint is still missing pages. Check isComplete() first");
		}
		return result;
	}

	/**
	 * Return the progress of the state transfer, for operators. It is 0 until all branch
	 * pages have arrived, because only they reveal the number of leaves.
	 * @return the approximate fraction of the missing pages that has been received, from
	 * 0 to 1
	 */
	public double progress() {
		if (isComplete()) {
			return 1;
		}
		return (this.missingBranches > 0) ? 0 : (double) this.fetchedLeaves / (this.fetchedLeaves + this.missingLeaves);
	}

	/**
	 * Return the size of the pages that were received and accepted, for operators.
	 */
	public long fetchedBytes() {
		return this.fetchedBytes;
	}

	/**
	 * Make the complete subtrees at or below a page available for reuse.
	 */
	private boolean offer(@Nullable Page page) {
		if (page == null) {
			return false;
		}
		boolean complete = true;
		if (page instanceof Branch branch) {
			for (Page child : branch.children()) {
				complete &= offer(child);
			}
		}
		Digest digest = page.digest();
		if (complete && digest != null) {
			this.available.put(digest, page);
		}
		return complete;
	}

	private boolean acceptPage(byte[] part, int rest, Family family) {
		byte[] bytes = part;
		if (rest > 0 || this.partialPage.size() > 0) {
			this.partialPage.writeBytes(part);
			if (rest > 0) {
				return true;
			}
			bytes = this.partialPage.toByteArray();
			this.partialPage.reset();
		}
		Digest digest = family.digests[this.next];
		if (!this.digester.digest(bytes).equals(digest)) {
			return false;
		}
		this.fetchedBytes += bytes.length;
		countMissing(family, -1);
		if (PageBytes.height(bytes) == 0) {
			family.pages[this.next] = new Leaf(bytes, digest, null);
			this.fetchedLeaves++;
		}
		else {
			Family below = family.below(this.next, bytes);
			family.pages[this.next] = new Branch(bytes, digest, below.pages, null);
			enqueue(below);
		}
		skip();
		return true;
	}

	private void enqueue(Family family) {
		for (int i = 0; i < family.pages.length; i++) {
			Page known = this.available.get(family.digests[i]);
			if (known != null) {
				family.pages[i] = known;
			}
			else {
				countMissing(family, 1);
			}
		}
		this.families.add(family);
	}

	private void countMissing(Family family, int pages) {
		if (family.leaves) {
			this.missingLeaves += pages;
		}
		else {
			this.missingBranches += pages;
		}
	}

	private void skip() {
		Family family = this.families.peek();
		while (family != null) {
			this.next = family.missingFrom(this.next);
			if (this.next < family.pages.length) {
				return;
			}
			this.next = 0;
			this.families.remove();
			family = this.families.peek();
		}
	}

	private void finishIfComplete() {
		skip();
		if (this.families.isEmpty() && this.top.pages[0] instanceof Branch root) {
			this.checkpoint = Checkpoint.of(root);
			this.available.clear();
		}
	}

	/**
	 * The children of one page, which arrive one at a time.
	 */
	private static final class Family {

		private final List<Integer> path;

		private final Digest[] digests;

		/** The children received so far. */
		private final Page[] pages;

		/** Whether all children are known to be leaves. */
		private final boolean leaves;

		Family(List<Integer> path, Digest[] digests, boolean leaves) {
			this.leaves = leaves;
			this.path = path;
			this.digests = digests;
			this.pages = new Page[digests.length];
		}

		Family below(int index, byte[] branch) {
			List<Integer> pathBelow = new ArrayList<>(this.path);
			pathBelow.add(index);
			return new Family(List.copyOf(pathBelow), Branch.digests(branch), PageBytes.height(branch) == 1);
		}

		int missingFrom(int index) {
			int missing = index;
			while (missing < this.pages.length && this.pages[missing] != null) {
				missing++;
			}
			return missing;
		}

	}

}
