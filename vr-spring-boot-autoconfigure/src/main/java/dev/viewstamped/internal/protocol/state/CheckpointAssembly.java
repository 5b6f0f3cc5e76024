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
 * Assembles a checkpoint on the receiving side of a state transfer: tracks which pages of
 * its Merkle tree are missing, and verifies those that arrive. It goes from the root page
 * down, level by level. Each page names the digests of those below it, so that what comes
 * is verified and then used as it is, and what is at hand already is not asked for. Not
 * thread-safe, and does not care which thread calls.
 */
public final class CheckpointAssembly {

	private final Digester digester = new Digester();

	/** Pages below which nothing is missing, of other checkpoints. */
	private final Map<Digest, Page> atHand = new HashMap<>();

	/** Has the root page as its only child. */
	private final Family top;

	/** In the order in which their missing children are asked for. */
	private final Queue<Family> families = new ArrayDeque<>();

	/** Which child of the first family is missing. */
	private int next;

	/** The part of that child that is here, if it is large. */
	private final ByteArrayOutputStream begun = new ByteArrayOutputStream();

	private @Nullable Checkpoint checkpoint;

	/** Pages that are known to be missing, and may have others below them. */
	private long missingBranches;

	private long missingLeaves;

	private long fetchedLeaves;

	private long fetchedBytes;

	/**
	 * Begin to fetch a checkpoint.
	 * @param digest its digest
	 * @param atHand checkpoints from which pages are taken that are the same
	 * @param earlier what was being fetched before and is not used any more: pages that
	 * have come for it are taken, too
	 */
	public CheckpointAssembly(Digest digest, List<Checkpoint> atHand, @Nullable CheckpointAssembly earlier) {
		atHand.forEach((other) -> offer(other.root()));
		if (earlier != null) {
			this.atHand.putAll(earlier.atHand);
			offer(earlier.top.pages[0]);
		}
		this.top = new Family(List.of(), new Digest[] { digest }, false);
		need(this.top);
		finishIfWhole();
	}

	/**
	 * Neighbours that are missing.
	 *
	 * @param path where the page above them is, as in {@link Checkpoint#page}
	 * @param from the first child that is missing
	 * @param to the child after the last one
	 */
	public record MissingPages(List<Integer> path, int from, int to) {

	}

	/**
	 * Pages that are known to be missing.
	 * @param limit how many at most
	 * @return the pages in the order in which {@link #accept} takes them; empty if none
	 * is missing
	 */
	public List<MissingPages> missing(int limit) {
		List<MissingPages> missing = new ArrayList<>();
		int left = limit;
		for (Family family : this.families) {
			int from = family.missingFrom(0);
			while (from < family.pages.length && left > 0) {
				int to = from;
				while (to < family.pages.length && family.pages[to] == null && left > 0) {
					to++;
					left--;
				}
				missing.add(new MissingPages(family.path, from, to));
				from = family.missingFrom(to);
			}
			if (left == 0) {
				break;
			}
		}
		return missing;
	}

	/**
	 * How many bytes of the first missing page are here already.
	 * @return the bytes
	 */
	public int offset() {
		return this.begun.size();
	}

	/**
	 * Take pages. If one is not what is missing, it and those after it are dropped.
	 * @param pages the first missing pages in their order, not changed by anyone from now
	 * on
	 * @param rest how many bytes of the last one are still to come
	 * @return how many were of use
	 * @throws IllegalStateException if another version of this library has written the
	 * checkpoint; the assembly is of no use any more
	 */
	public int accept(List<byte[]> pages, int rest) {
		int useful = 0;
		for (byte[] page : pages) {
			Family family = this.families.peek();
			boolean last = useful == pages.size() - 1;
			if (family == null || !take(page, (last) ? rest : 0, family)) {
				return useful;
			}
			useful++;
		}
		finishIfWhole();
		return useful;
	}

	/**
	 * Whether no page is missing.
	 * @return {@code true} if the checkpoint can be had
	 */
	public boolean isComplete() {
		return this.checkpoint != null;
	}

	/**
	 * The checkpoint.
	 * @return the checkpoint, which has the digest that was asked for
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
	 * How far the fetch is: for operators. It is 0 until the branches, which come first,
	 * have told how many pages there are.
	 * @return about which part of the missing pages has come, from 0 to 1
	 */
	public double progress() {
		if (isComplete()) {
			return 1;
		}
		return (this.missingBranches > 0) ? 0 : (double) this.fetchedLeaves / (this.fetchedLeaves + this.missingLeaves);
	}

	/**
	 * Bytes of pages that came and were of use: for operators.
	 * @return the bytes
	 */
	public long fetchedBytes() {
		return this.fetchedBytes;
	}

	/**
	 * Use a page where it is needed, or those below it if some of them are missing.
	 */
	private boolean offer(@Nullable Page page) {
		if (page == null) {
			return false;
		}
		boolean whole = true;
		if (page instanceof Branch branch) {
			for (Page child : branch.children()) {
				whole &= offer(child);
			}
		}
		Digest digest = page.digest();
		if (whole && digest != null) {
			this.atHand.put(digest, page);
		}
		return whole;
	}

	private boolean take(byte[] part, int rest, Family family) {
		byte[] bytes = part;
		if (rest > 0 || this.begun.size() > 0) {
			this.begun.writeBytes(part);
			if (rest > 0) {
				return true;
			}
			bytes = this.begun.toByteArray();
			this.begun.reset();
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
			need(below);
		}
		skip();
		return true;
	}

	private void need(Family family) {
		for (int i = 0; i < family.pages.length; i++) {
			Page known = this.atHand.get(family.digests[i]);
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

	/** Go on to the next page that is missing. */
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

	private void finishIfWhole() {
		skip();
		if (this.families.isEmpty() && this.top.pages[0] instanceof Branch root) {
			this.checkpoint = Checkpoint.of(root);
			this.atHand.clear();
		}
	}

	/**
	 * The pages below one, which come one by one.
	 */
	private static final class Family {

		private final List<Integer> path;

		private final Digest[] digests;

		/** As far as they are here. */
		private final Page[] pages;

		/** Whether all of them are known to be leaves. */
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
