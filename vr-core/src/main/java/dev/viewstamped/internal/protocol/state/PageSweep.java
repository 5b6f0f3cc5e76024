package dev.viewstamped.internal.protocol.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * One pass that finds the {@link OldPages} and makes them fit into their room. It moves
 * leaves into the overflow, and revokes the oldest reads if that is not enough. It visits
 * only shared pages, whose entries never change, so any thread may run it.
 */
final class PageSweep {

	/** The heap that a page takes besides its bytes, wherever those are. */
	private static final int PAGE_OVERHEAD_BYTES = 160;

	private static final int BATCH_BYTES = 256 * 1024;

	private final int number;

	private final List<Page> current;

	private final List<List<Page>> holders = new ArrayList<>();

	private final List<ReadSnapshot> reads;

	private final PageOverflow overflow;

	private final LongConsumer onProgress;

	private final List<Leaf> currentInOverflow = new ArrayList<>();

	private long residentBytes;

	/**
	 * Create a sweep.
	 * @param number differs from that of all earlier sweeps
	 * @param current the roots of the current state
	 * @param reads the snapshots of the reads, newest first
	 * @param onProgress is called after each step, with the heap that the step has freed
	 */
	PageSweep(int number, List<Page> current, List<ReadSnapshot> reads, PageOverflow overflow,
			LongConsumer onProgress) {
		this.number = number;
		this.current = current;
		this.reads = reads;
		this.overflow = overflow;
		this.onProgress = onProgress;
	}

	/** Add the roots of a holder that cannot be revoked. Add the oldest first. */
	void addHolder(List<Page> roots) {
		this.holders.add(roots);
	}

	/**
	 * Reduce the heap of the old pages to the given size, as far as possible.
	 * @param roomBytes the larger size beyond which reads are revoked
	 * @param sparedBytes the size up to which the reads together are never revoked
	 * @return the number of snapshots that were revoked
	 */
	int shrinkTo(long targetBytes, long roomBytes, long sparedBytes) {
		this.current.forEach((root) -> visit(root, (page) -> {
			if (page instanceof Leaf leaf && leaf.isInOverflow()) {
				this.currentInOverflow.add(leaf);
			}
		}));
		List<Share> kept = this.holders.stream().map(this::shareOf).toList();
		// A page belongs to the newest read that has it, so that revoking from the oldest
		// on frees exactly each share
		List<Share> read = this.reads.stream().map(ReadSnapshot::roots).map(this::shareOf).toList();
		kept.forEach((share) -> moveOut(share, targetBytes, false));
		for (int i = read.size() - 1; i >= 0; i--) {
			moveOut(read.get(i), targetBytes, true);
		}
		int revoked = 0;
		long readBytes = read.stream().mapToLong((share) -> share.totalBytes).sum();
		for (int i = read.size() - 1; this.residentBytes > roomBytes && readBytes > sparedBytes; i--) {
			revoked += this.reads.get(i).roots().isEmpty() ? 0 : 1;
			this.reads.get(i).revoke();
			this.residentBytes -= read.get(i).residentBytes;
			readBytes -= read.get(i).totalBytes;
		}
		return revoked;
	}

	long residentBytes() {
		return this.residentBytes;
	}

	/** Bring the pages of the current state back into the heap. */
	void loadCurrentPages() {
		this.holders.clear();
		for (Leaf leaf : this.currentInOverflow) {
			leaf.load();
			this.onProgress.accept(0);
		}
	}

	/** Copy leaves of the current state to the overflow, as far as it has room. */
	void copyOut(List<Leaf> leaves) {
		Deque<Leaf> remaining = new ArrayDeque<>(leaves);
		while (!remaining.isEmpty() && storeBatch(remaining, false, Leaf::setCopy) > 0) {
			this.onProgress.accept(0);
		}
	}

	private Share shareOf(List<Page> roots) {
		Share share = new Share();
		roots.forEach((root) -> visit(root, share::add));
		this.residentBytes += share.residentBytes;
		return share;
	}

	private void visit(Page page, Consumer<Page> action) {
		if (page.mark(this.number)) {
			action.accept(page);
			if (page instanceof Branch branch) {
				this.onProgress.accept(0);
				for (Page child : branch.children()) {
					visit(child, action);
				}
			}
		}
	}

	private void moveOut(Share share, long targetBytes, boolean forRead) {
		while (!share.leaves.isEmpty() && this.residentBytes > targetBytes) {
			long bytes = storeBatch(share.leaves, forRead, Leaf::moveTo);
			if (bytes == 0) {
				return;
			}
			share.residentBytes -= bytes;
			this.residentBytes -= bytes;
			this.onProgress.accept(bytes);
		}
	}

	/**
	 * Write the first leaves of a queue to the overflow, and remove them from the queue.
	 * @return their size, or 0 if the overflow has refused them
	 */
	private long storeBatch(Deque<Leaf> leaves, boolean forRead, BiConsumer<Leaf, Supplier<byte[]>> onStored) {
		List<byte[]> batch = new ArrayList<>();
		long bytes = 0;
		for (Iterator<Leaf> each = leaves.iterator(); each.hasNext() && bytes < BATCH_BYTES;) {
			byte[] page = each.next().pack();
			batch.add(page);
			bytes += page.length;
		}
		List<Supplier<byte[]>> readers = this.overflow.store(batch, forRead);
		readers.forEach((reader) -> onStored.accept(leaves.remove(), reader));
		return readers.isEmpty() ? 0 : bytes;
	}

	/** The pages of a holder that no earlier holder has. */
	private static final class Share {

		/** The leaves that can be moved out of the heap. */
		private final Deque<Leaf> leaves = new ArrayDeque<>();

		private long residentBytes;

		private long totalBytes;

		void add(Page page) {
			this.totalBytes += page.length();
			this.residentBytes += PAGE_OVERHEAD_BYTES;
			if (page instanceof Leaf leaf) {
				if (leaf.isInOverflow() || leaf.isEmpty()) {
					return;
				}
				this.leaves.add(leaf);
			}
			this.residentBytes += page.length();
		}

	}

}
