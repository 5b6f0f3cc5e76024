package dev.viewstamped.internal.protocol.state;

import java.lang.ref.WeakReference;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * Bounds the heap of the pages that are not part of the current state: those that a
 * snapshot has kept, and those of a checkpoint that is being fetched. Not in the paper.
 * <p>
 * This class tracks who holds such pages, and starts a {@link PageSweep} in the
 * background when they may have outgrown their room. If the state changes faster than the
 * sweep frees memory, the sweep {@linkplain #isBehind() is behind}, and the replica
 * pauses between entries. It also pauses while a failing overflow leaves them
 * {@linkplain #isOutOfRoom() without room}. No method blocks. Only the thread that
 * changes the state may call the methods, unless they say otherwise.
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // One thread writes the position
public final class OldPages {

	/** The steps by which the old pages can grow before a sweep has caught up. */
	private static final int MARGIN_STEPS = 4;

	private static final long MAX_RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final Limits limits;

	private final PageOverflow overflow;

	private final Executor executor;

	/** The trees of snapshots that cannot be revoked, oldest first. */
	private final List<HeldTree> held = new CopyOnWriteArrayList<>();

	private final Set<WeakReference<ReadSnapshot>> reads = ConcurrentHashMap.newKeySet();

	private final AtomicLong endedReads = new AtomicLong();

	private @Nullable CheckpointAssembly assembly;

	private long fetchedBytes;

	private volatile long position;

	private long checkedPosition;

	/** The position at which {@link #residentBytes} was, or is being, determined. */
	private long sweptPosition;

	private volatile long residentBytes;

	/** The position at which the pages of the next entry were copied to the overflow. */
	private long copiedPosition = -1;

	private int startedSweeps;

	private volatile int finishedSweeps;

	/** The number of the sweep that copies the pages of the next entry. */
	private int copyingSweep;

	/** The number of the sweep that loads the pages of an installed state. */
	private int loadingSweep;

	/** The bytes that the running sweep has moved out of the heap. */
	private final AtomicLong movedBytes = new AtomicLong();

	private final AtomicLong progress = new AtomicLong();

	private volatile boolean outOfRoom;

	/** The state that the latest sweep was for. */
	private @Nullable StateMaps sweptState;

	/** The position at which the replica last ran out of room. */
	private long blockedPosition = -1;

	private long blockedNanos;

	private long retriedNanos;

	/**
	 * Create an instance for one {@link StateMaps}.
	 * @param executor runs the sweeps one after another
	 */
	public OldPages(Limits limits, PageOverflow overflow, Executor executor) {
		this.limits = limits;
		this.overflow = overflow;
		this.executor = executor;
	}

	/** Return an instance that leaves all pages in the heap. */
	public static OldPages unbounded() {
		return new OldPages(new Limits(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE),
				PageOverflow.NONE, Runnable::run);
	}

	/** Return the heap that old pages had at the latest sweep. Any thread may ask. */
	public long residentBytes() {
		return this.residentBytes;
	}

	/** Return the size of the old pages outside the heap. Any thread may ask. */
	public long overflowBytes() {
		return this.overflow.usedBytes();
	}

	/** Return how many snapshots of reads were revoked. Any thread may ask. */
	public long endedReads() {
		return this.endedReads.get();
	}

	/** Return whether a large snapshot or a read may be in use. Any thread may ask. */
	public boolean hasHolders() {
		return !this.reads.isEmpty() || !this.held.stream().allMatch(HeldTree::isGarbage);
	}

	public boolean isSweeping() {
		return this.finishedSweeps < this.startedSweeps;
	}

	/** Return whether reading the current state may have to wait for the disk. */
	public boolean isLoading() {
		return this.finishedSweeps < this.loadingSweep;
	}

	/** Return a number that rises whenever a sweep makes progress. */
	public long progress() {
		return this.progress.get();
	}

	/**
	 * Return whether the replica must neither apply entries nor fetch pages. That is so
	 * while the changes since the start of a running sweep exceed a step plus a quarter
	 * of what it has moved, so that each sweep gains on the changes.
	 */
	public boolean isBehind() {
		boolean lags = isSweeping() && (isLoading() || this.finishedSweeps < this.copyingSweep
				|| this.position - this.sweptPosition > this.limits.stepBytes() + this.movedBytes.get() / 4);
		return lags || this.outOfRoom;
	}

	/**
	 * Return whether old pages fit neither into the heap nor into the failing overflow.
	 * The replica must then release the snapshots that only further writes would end.
	 */
	public boolean isOutOfRoom() {
		return this.outOfRoom;
	}

	/**
	 * Find out whether the fault or a holder has ended. Each attempt collects garbage,
	 * which pauses the process, so the intervals double.
	 */
	public void retry(long nowNanos) {
		if (isSweeping()) {
			return;
		}
		if (this.blockedPosition != this.position) {
			this.blockedPosition = this.position;
			this.blockedNanos = nowNanos;
		}
		else if (nowNanos - this.retriedNanos < Math.min(this.retriedNanos - this.blockedNanos, MAX_RETRY_NANOS)) {
			return;
		}
		this.retriedNanos = nowNanos;
		this.copiedPosition = -1;
		StateMaps state = Objects.requireNonNull(this.sweptState);
		state.releaseSnapshots();
		this.executor.execute(this.overflow::collectGarbage);
		sweep(state, (_) -> {
		});
	}

	/**
	 * Prepare for a log entry that would replace more pages than the margin holds. The
	 * replica cannot pause within an entry, so a sweep first copies those pages to the
	 * overflow. Each then leaves the heap as soon as it is replaced.
	 */
	void prepareFor(byte[] payload, StateMaps state) {
		if ((this.held.isEmpty() && this.reads.isEmpty()) || this.copiedPosition == this.position) {
			return;
		}
		WriteSet writeSet = WriteSet.decode(payload);
		if (fitsMargin(payload.length + writeSet.maxCopiedBytes())
				|| (this.reads.isEmpty() && heldBytes() <= targetBytes(state))) {
			return;
		}
		List<Leaf> leaves = writeSet.changedLeaves(state);
		long bytes = leaves.stream().mapToLong(Leaf::length).sum();
		if (!fitsMargin(bytes) && maxResidentBytes() + bytes > roomBytes(state)) {
			this.copiedPosition = this.position;
			this.copyingSweep = sweep(state, (sweep) -> {
				sweep.copyOut(leaves);
				this.outOfRoom = this.overflow.isFailing();
			});
		}
	}

	/** The other half of the margin is for the changes while a sweep runs. */
	private boolean fitsMargin(long bytes) {
		return bytes / (MARGIN_STEPS / 2) <= this.limits.stepBytes();
	}

	/**
	 * Return the total size of what has been added, replaced or fetched so far. The
	 * current and old pages together grow by at most as much as this number. Any thread
	 * may ask.
	 */
	public long position() {
		return this.position;
	}

	/** Count the pages of a snapshot for as long as any object refers to its trees. */
	void hold(Snapshot snapshot) {
		if (snapshot.encodedBytes() < this.limits.minSnapshotBytes()) {
			return;
		}
		this.held.removeIf(HeldTree::isGarbage);
		for (PageTree tree : snapshot.trees().values()) {
			if (this.held.stream().noneMatch((known) -> known.tree().refersTo(tree))) {
				this.held
					.add(new HeldTree(new WeakReference<>(tree), new WeakReference<>(tree.root()), tree.sizeBytes()));
			}
		}
	}

	/** Register a read. Any thread may call this method, and the returned action. */
	Runnable register(ReadSnapshot snapshot) {
		WeakReference<ReadSnapshot> read = new WeakReference<>(snapshot);
		this.reads.add(read);
		return () -> this.reads.remove(read);
	}

	void onFetched(@Nullable CheckpointAssembly current, StateMaps state) {
		if (this.assembly != null && current != this.assembly) {
			// The replica may keep a complete checkpoint while it fetches a later one
			hold(this.assembly.assembled());
		}
		long before = (current == this.assembly) ? this.fetchedBytes : 0;
		this.assembly = current;
		this.fetchedBytes = (current != null) ? current.fetchedBytes() : 0;
		onGrowth(this.fetchedBytes - before, state);
	}

	/**
	 * Handle the replacement of the whole state. The sweep brings those of its pages back
	 * that overflowed while they were being fetched, before any entry needs them.
	 */
	void onRestored(Snapshot snapshot, long replacedBytes, StateMaps state) {
		this.assembly = null;
		this.fetchedBytes = 0;
		hold(snapshot);
		if (this.startedSweeps > 0) {
			this.position += replacedBytes;
			this.loadingSweep = sweep(state, PageSweep::loadCurrentPages);
		}
		else {
			onGrowth(replacedBytes, state);
		}
	}

	void onGrowth(long bytes, StateMaps state) {
		this.position += bytes;
		if (this.position - this.checkedPosition < this.limits.stepBytes() || isSweeping()) {
			return;
		}
		this.checkedPosition = this.position;
		this.reads.removeIf((read) -> read.refersTo(null));
		long targetBytes = targetBytes(state);
		if (maxResidentBytes() > targetBytes && (this.assembly != null || heldBytes() > targetBytes)) {
			sweep(state, (_) -> {
			});
		}
	}

	/** Estimate the old pages from above, without visiting any. */
	private long maxResidentBytes() {
		return this.residentBytes + this.position - this.sweptPosition;
	}

	/** Return the total size of the snapshots, including the pages that they share. */
	private long heldBytes() {
		this.held.removeIf(HeldTree::isGarbage);
		return this.held.stream().mapToLong(HeldTree::bytes).sum()
				+ slowReads().stream().mapToLong(ReadSnapshot::sizeBytes).sum();
	}

	/** Return the size at which old pages start to leave the heap. */
	private long targetBytes(StateMaps state) {
		return Math.max(0, roomBytes(state) - MARGIN_STEPS * this.limits.stepBytes());
	}

	private long roomBytes(StateMaps state) {
		return Math.max(this.limits.stepBytes(), this.limits.heapBytes() - state.sizeBytes());
	}

	/**
	 * Return the snapshots of the reads that began at least a step ago, newest first. The
	 * others together hold less than a step.
	 */
	private List<ReadSnapshot> slowReads() {
		return this.reads.stream()
			.map(WeakReference::get)
			.filter(Objects::nonNull)
			.filter((read) -> this.position - read.position() >= this.limits.stepBytes())
			.distinct()
			.sorted(Comparator.comparingLong(ReadSnapshot::position).reversed())
			.toList();
	}

	/**
	 * Start a sweep, and return its number.
	 * @param lastPhase what the sweep does once the old pages fit
	 */
	private int sweep(StateMaps state, Consumer<PageSweep> lastPhase) {
		int number = ++this.startedSweeps;
		PageSweep sweep = new PageSweep(number, state.forReads().roots(), slowReads(), this.overflow, this::onProgress);
		List<HeldTree> trees = List.copyOf(this.held);
		List<Page> fetched = (this.assembly != null) ? this.assembly.subtrees() : List.of();
		this.sweptState = state;
		long targetBytes = targetBytes(state);
		long roomBytes = roomBytes(state);
		// The other half may well belong to garbage that has not been collected yet
		long sparedBytes = Math.max(this.limits.minRevokedBytes(), roomBytes / 2);
		this.sweptPosition = this.position;
		this.executor.execute(() -> {
			try {
				// Only now, so that a garbage collection before the sweep can free the
				// trees
				trees.forEach((tree) -> sweep.addHolder(tree.roots()));
				sweep.addHolder(fetched);
				this.endedReads.addAndGet(sweep.shrinkTo(targetBytes, roomBytes, sparedBytes));
				this.residentBytes = sweep.residentBytes();
				this.outOfRoom = sweep.residentBytes() > roomBytes && this.overflow.isFailing();
				lastPhase.accept(sweep);
			}
			finally {
				this.movedBytes.set(0);
				this.progress.incrementAndGet();
				this.finishedSweeps = number;
			}
		});
		return number;
	}

	private void onProgress(long freedBytes) {
		this.movedBytes.addAndGet(freedBytes);
		this.progress.incrementAndGet();
	}

	/**
	 * The limits for old pages.
	 *
	 * @param heapBytes the heap for the current and the old pages together
	 * @param stepBytes the size of the changes between two checks, and the least room for
	 * old pages
	 * @param minSnapshotBytes the size below which a snapshot that cannot be revoked is
	 * not counted. The library holds only a few of those
	 * @param minRevokedBytes the size up to which the reads together are never ended
	 */
	public record Limits(long heapBytes, long stepBytes, long minSnapshotBytes, long minRevokedBytes) {
	}

	/**
	 * A tree that a snapshot may still hold. Only its root is ever dereferenced: G1 keeps
	 * whatever is dereferenced during its marking, so frequent sweeps would keep the tree
	 * forever.
	 */
	private record HeldTree(WeakReference<PageTree> tree, WeakReference<Page> root, long bytes) {

		boolean isGarbage() {
			return this.tree.refersTo(null);
		}

		List<Page> roots() {
			Page page = isGarbage() ? null : this.root.get();
			return (page != null) ? List.of(page) : List.of();
		}

	}

}
