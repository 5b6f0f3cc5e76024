package dev.viewstamped.internal.protocol.state;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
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

	/**
	 * Reads that together hold less than this, or than half the room, are never ended.
	 * The rest may well belong to garbage that has not been collected yet.
	 */
	private static final long MIN_REVOKED_BYTES = 1 << 20;

	private final int number;

	private final List<Page> current;

	private final List<List<Page>> holders = new ArrayList<>();

	private final List<ReadSnapshot> reads;

	private final PageOverflow overflow;

	private final LongConsumer onMoved;

	private final List<Leaf> currentInOverflow = new ArrayList<>();

	private long residentBytes;

	/**
	 * Create a sweep.
	 * @param number differs from that of all earlier sweeps
	 * @param current the roots of the current state
	 * @param reads the snapshots of the reads, newest first
	 * @param onMoved receives the size of the pages that have left the heap
	 */
	PageSweep(int number, List<Page> current, List<ReadSnapshot> reads, PageOverflow overflow, LongConsumer onMoved) {
		this.number = number;
		this.current = current;
		this.reads = reads;
		this.overflow = overflow;
		this.onMoved = onMoved;
	}

	/** Add the roots of a holder that cannot be revoked. Add the oldest first. */
	void addHolder(List<Page> roots) {
		this.holders.add(roots);
	}

	/**
	 * Reduce the heap of the old pages to the given size, as far as possible.
	 * @param roomBytes the larger size beyond which reads are revoked
	 * @return the number of snapshots that were revoked
	 */
	int shrinkTo(long targetBytes, long roomBytes) {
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
		for (int i = read.size() - 1; this.residentBytes > roomBytes
				&& readBytes > Math.max(MIN_REVOKED_BYTES, roomBytes / 2); i--) {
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

	/**
	 * Bring the pages of the current state back into the heap.
	 * @param enough receives the size loaded so far, and may end the loading
	 * @return whether pages remain outside
	 */
	boolean loadCurrentPages(LongPredicate enough) {
		this.holders.clear();
		long loadedBytes = 0;
		for (Leaf leaf : this.currentInOverflow) {
			if (enough.test(loadedBytes)) {
				return true;
			}
			leaf.load();
			loadedBytes += leaf.length();
		}
		return false;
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
				for (Page child : branch.children()) {
					visit(child, action);
				}
			}
		}
	}

	private void moveOut(Share share, long targetBytes, boolean forRead) {
		int next = 0;
		while (next < share.leaves.size() && this.residentBytes > targetBytes) {
			List<byte[]> batch = new ArrayList<>();
			long bytes = 0;
			for (int i = next; i < share.leaves.size() && bytes < BATCH_BYTES; i++) {
				byte[] page = share.leaves.get(i).pack();
				batch.add(page);
				bytes += page.length;
			}
			List<Supplier<byte[]>> readers = this.overflow.store(batch, forRead);
			if (readers.isEmpty()) {
				return;
			}
			for (Supplier<byte[]> reader : readers) {
				share.leaves.get(next++).moveTo(reader);
			}
			share.residentBytes -= bytes;
			this.residentBytes -= bytes;
			this.onMoved.accept(bytes);
		}
	}

	/** The pages of a holder that no earlier holder has. */
	private static final class Share {

		/** The leaves that can be moved out of the heap. */
		private final List<Leaf> leaves = new ArrayList<>();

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
