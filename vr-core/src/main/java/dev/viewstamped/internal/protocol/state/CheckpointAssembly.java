package dev.viewstamped.internal.protocol.state;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Digest;
import org.jspecify.annotations.Nullable;

/**
 * Assembles a checkpoint on the receiving side of a state transfer. Tracks which pages of
 * the Merkle tree are missing, level by level from the root, and verifies the pages that
 * arrive. Each page lists the digests of its children, so received pages can be verified
 * and used as they are, and locally available pages are not requested. Not thread-safe,
 * but not bound to a particular thread.
 * <p>
 * Several {@link Lane lanes} can fetch pages at the same time, and another thread can
 * verify what a lane has received.
 */
public final class CheckpointAssembly {

	/** Complete subtrees from other checkpoints, by digest. */
	private final Map<Digest, Page> available = new HashMap<>();

	/** The fetched leaves and the reused subtrees. */
	private final List<Page> placed = new ArrayList<>();

	/** A synthetic set of sibling pages that contains only the root page. */
	private final Family top;

	/** The sets of sibling pages with missing pages that no lane has taken yet. */
	private final Queue<Family> families = new ArrayDeque<>();

	/** The number of known missing pages that may have children. */
	private long missingBranches;

	private long missingLeaves;

	private long fetchedLeaves;

	private long fetchedBytes;

	private volatile Snapshot assembled = Snapshot.EMPTY;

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
		this.top = new Family(List.of(), new Digest[] { digest }, new Page[1], false);
		enqueue(this.top);
		releaseUnusedPages();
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

	public Lane newLane() {
		return new Lane();
	}

	public boolean isComplete() {
		return this.missingBranches + this.missingLeaves == 0;
	}

	/**
	 * Return the assembled checkpoint, which has the requested digest. This visits every
	 * page, so do not call it on an event loop.
	 * @throws IllegalStateException if pages are missing, or another version of this
	 * library wrote the checkpoint
	 */
	public Checkpoint checkpoint() {
		if (!isComplete()) {
			throw new IllegalStateException("The checkpoint is still missing pages. Check isComplete() first");
		}
		Checkpoint checkpoint = Checkpoint.of((Branch) this.top.pages[0]);
		this.assembled = checkpoint.snapshot();
		return checkpoint;
	}

	/** Return the state that {@link #checkpoint()} has handed out, if any. */
	Snapshot assembled() {
		return this.assembled;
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

	/** Return the complete subtrees that this assembly keeps alive. */
	List<Page> subtrees() {
		List<Page> subtrees = new ArrayList<>(this.placed);
		subtrees.addAll(this.available.values());
		return subtrees;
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

	private void enqueue(Family family) {
		for (int i = 0; i < family.pages.length; i++) {
			Page known = this.available.get(family.digests[i]);
			if (known != null) {
				family.pages[i] = known;
				this.placed.add(known);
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

	/**
	 * Take the next missing page that no lane has, if one is known.
	 */
	private @Nullable Slot nextSlot() {
		for (Family family = this.families.peek(); family != null; family = this.families.peek()) {
			if (family.next == family.pages.length) {
				this.families.remove();
			}
			else if (family.pages[family.next++] == null) {
				return new Slot(family, family.next - 1);
			}
		}
		return null;
	}

	private void place(Slot slot, Page page) {
		slot.family.pages[slot.index] = page;
		this.fetchedBytes += page.length();
		countMissing(slot.family, -1);
		if (page instanceof Branch branch) {
			enqueue(slot.family.below(slot.index, branch));
		}
		else {
			this.fetchedLeaves++;
			this.placed.add(page);
		}
		releaseUnusedPages();
	}

	/**
	 * Let go of the pages of other checkpoints once all branches are known, since each
	 * page that can be reused is then in its place. Otherwise every abandoned attempt
	 * would pass its pages on to all later ones.
	 */
	private void releaseUnusedPages() {
		if (this.missingBranches == 0 && !this.available.isEmpty()) {
			this.available.clear();
		}
	}

	/**
	 * Some of the missing pages, which arrive in order, in response to one request at a
	 * time.
	 */
	public final class Lane {

		private final Digester digester = new Digester();

		private final List<Slot> slots = new ArrayList<>();

		/**
		 * The pages for the first slots, from their verification to their installation.
		 */
		private final List<Page> verified = new ArrayList<>();

		/** The bytes received so far of the first page, if it arrives in parts. */
		private ByteArrayOutputStream partialPage = new ByteArrayOutputStream(0);

		/**
		 * Take further missing pages until this lane has the given number.
		 * @return all its pages, in the order in which it expects them
		 */
		public List<MissingPages> missing(int limit) {
			Stream.generate(CheckpointAssembly.this::nextSlot)
				.limit(Math.max(0, limit - this.slots.size()))
				.takeWhile(Objects::nonNull)
				.forEach(this.slots::add);
			List<MissingPages> ranges = new ArrayList<>();
			for (int first = 0, end = 1; end <= this.slots.size(); end++) {
				Slot last = this.slots.get(end - 1);
				if (end == this.slots.size() || !this.slots.get(end).follows(last)) {
					ranges.add(new MissingPages(last.family.path, this.slots.get(first).index, last.index + 1));
					first = end;
				}
			}
			return ranges;
		}

		/**
		 * Return how many bytes of the first page have already been received.
		 */
		public int offset() {
			return this.partialPage.size();
		}

		/**
		 * Check received pages against their digests. An unexpected page is dropped,
		 * along with all pages after it. This is slow, and changes nothing outside this
		 * lane.
		 * @param pages the lane's first pages; must not be modified afterwards
		 * @param rest the number of bytes that are still to come of a single page
		 * @return the number of useful pages, or parts of a page
		 */
		public int verify(List<byte[]> pages, int rest) {
			for (int i = 0; i < Math.min(pages.size(), this.slots.size()); i++) {
				byte[] bytes = pages.get(i);
				if (rest > 0 || offset() > 0) {
					this.partialPage.writeBytes(bytes);
					if (rest > 0) {
						return 1;
					}
					bytes = this.partialPage.toByteArray();
					this.partialPage = new ByteArrayOutputStream(0);
				}
				Slot slot = this.slots.get(i);
				Digest digest = slot.family.digests[slot.index];
				if (!this.digester.digest(bytes).equals(digest)) {
					break;
				}
				this.verified.add((PageBytes.height(bytes) == 0) ? new Leaf(bytes, digest, null)
						: new Branch(bytes, digest, new Page[PageBytes.width(bytes)], null));
			}
			return this.verified.size();
		}

		/**
		 * Add the pages of the latest verification to the checkpoint.
		 */
		public void install() {
			for (int i = 0; i < this.verified.size(); i++) {
				place(this.slots.get(i), this.verified.get(i));
			}
			this.slots.subList(0, this.verified.size()).clear();
			this.verified.clear();
		}

	}

	/**
	 * The place of a missing page.
	 */
	private record Slot(Family family, int index) {

		boolean follows(Slot other) {
			return this.family == other.family && this.index == other.index + 1;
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

		/** The index of the first child that no lane has taken. */
		private int next;

		Family(List<Integer> path, Digest[] digests, Page[] pages, boolean leaves) {
			this.leaves = leaves;
			this.path = path;
			this.digests = digests;
			this.pages = pages;
		}

		Family below(int index, Branch branch) {
			List<Integer> pathBelow = new ArrayList<>(this.path);
			pathBelow.add(index);
			return new Family(List.copyOf(pathBelow), Branch.digests(branch.bytes()), branch.children(),
					PageBytes.height(branch.bytes()) == 1);
		}

	}

}
