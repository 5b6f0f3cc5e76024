package dev.viewstamped.internal.runtime;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.status.JvmMemory;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Warns of JVM settings and applications with which a full state would stall or end the
 * process. It changes no limit. Thread-safe.
 * <p>
 * The application's size is what a collection leaves, less the most that the replica can
 * hold. Old garbage would count too, so only the first collection beside a small state
 * and those of the old generation can raise the warning. Any collection can end it. G1
 * takes many collections to remove garbage, so the pages that the replica has replaced
 * during those do not count either. The estimate is thus a lower bound.
 */
public final class HeapWatch {

	/** The serial collector pauses for about a tenth of a second with this state. */
	private static final long LARGE_STATE_BYTES = 64L << 20;

	/** The smallest heap whose budget adds up. */
	private static final long MIN_HEAP_BYTES = 128L << 20;

	private static final int HEAP_PER_SMALL_STATE = 10;

	/** G1 takes up to eight collections to remove the old garbage that it has found. */
	private static final int G1_COLLECTIONS = 9;

	/** Those, and the ones during the marking that has missed the garbage. */
	private static final int G1_GARBAGE_COLLECTIONS = 3 * G1_COLLECTIONS;

	/** A single full collection may find a large command. */
	private static final int FULL_COLLECTIONS = 2;

	/** A crowd of requests, as during a failover, has passed within this time. */
	private static final long CROWD_NANOS = TimeUnit.MINUTES.toNanos(1);

	private final HeapBudget heap;

	private final @Nullable Collector collector;

	private final Log log;

	private boolean collected;

	private boolean collectedOld;

	private boolean warnedOfCollector;

	private int crowdedCollections;

	private long crowdedSinceNanos;

	/** What the replica had replaced at each collection whose garbage may remain. */
	private final Deque<Long> replacedBytes = new ArrayDeque<>();

	private volatile @Nullable String warning;

	public HeapWatch(HeapBudget heap, @Nullable Collector collector, Log log) {
		this.heap = heap;
		this.collector = collector;
		this.log = log;
	}

	public void checkContainer(JvmMemory memory) {
		if (memory.exceedsContainer()) {
			String smallerHeap = (memory.maxHeapBytes() >= MIN_HEAP_BYTES)
					? ", or set -Xmx to at most %s MB".formatted(memory.maxHeapBytes() >> 20) : "";
			this.log.warn(("The heap of %s MB leaves the JVM too little of the %s MB of this container or machine. "
					+ "All replicas may be killed together once their heaps are full. Give it %s MB%s")
				.formatted(memory.heapBytes() >> 20, memory.containerBytes() >> 20,
						(memory.neededContainerBytes() >> 20) + 1, smallerHeap));
		}
	}

	public synchronized void onCollection(Sample sample) {
		checkCollector(sample);
		checkApplication(sample);
	}

	private void checkCollector(Sample sample) {
		if (this.collector == Collector.SERIAL && sample.stateBytes() > LARGE_STATE_BYTES && !this.warnedOfCollector) {
			this.warnedOfCollector = true;
			this.log
				.warn(("The state has %s MB, and the JVM uses the serial collector, whose pauses stop the whole group. "
						+ "With a heap of 700 MB or more, set -XX:+UseZGC. Otherwise, set -XX:+UseG1GC -XX:MaxGCPauseMillis=10")
					.formatted(sample.stateBytes() >> 20));
		}
	}

	private void checkApplication(Sample sample) {
		// Until its first major cycle, ZGC may count the application as young
		boolean first = !this.collected
				|| (this.collector == Collector.ZGC && sample.includedOld() && !this.collectedOld);
		boolean fresh = first && sample.stateBytes() < this.heap.bytes() / HEAP_PER_SMALL_STATE;
		this.collected = true;
		this.collectedOld |= sample.includedOld();
		this.replacedBytes.addLast(sample.replacedBytes());
		if (this.replacedBytes.size() > ((this.collector == Collector.G1) ? G1_GARBAGE_COLLECTIONS : 1)) {
			this.replacedBytes.removeFirst();
		}
		long roomBytes = this.heap.applicationBytes(sample.quotaBytes());
		if (sample.usedBytes() - sample.stateBytes() - sample.logBytes() <= roomBytes) {
			this.crowdedCollections = 0;
			this.warning = null;
		}
		else if (fresh || sample.includedOld()) {
			long pageBytes = Math.max(sample.stateBytes(),
					sample.hasSnapshots() ? Math.min(2 * sample.stateBytes(), this.heap.oldPages().heapBytes()) : 0);
			long garbageBytes = Math.max(0, sample.replacedBytes() - this.replacedBytes.getFirst());
			long applicationBytes = sample.usedBytes() - sample.uncertainBytes() - pageBytes - sample.logBytes()
					- garbageBytes;
			this.crowdedCollections = (applicationBytes > roomBytes) ? this.crowdedCollections + 1 : 0;
			int needed = (this.collector == Collector.G1) ? G1_COLLECTIONS : FULL_COLLECTIONS;
			if (this.crowdedCollections <= 1) {
				this.crowdedSinceNanos = sample.nanos();
			}
			boolean lasting = this.crowdedCollections >= needed
					&& sample.nanos() - this.crowdedSinceNanos >= CROWD_NANOS;
			if (lasting || (fresh && this.crowdedCollections > 0)) {
				warnOfApplication(applicationBytes, sample.quotaBytes());
			}
		}
	}

	private void warnOfApplication(long applicationBytes, long quotaBytes) {
		if (this.warning == null) {
			String message = ("The application takes about %s MB of the heap of %s MB, which leaves too little room for the "
					+ "quota of %s MB. All replicas may run out of memory as the state grows. Set vr.limits.state-size to at most %s MB, "
					+ "or enlarge the heap and set it to the present quota")
				.formatted(applicationBytes >> 20, this.heap.bytes() >> 20, quotaBytes >> 20,
						this.heap.quotaBeside(applicationBytes + applicationBytes / 4) >> 20);
			this.warning = message;
			this.log.warn(message);
		}
	}

	/** Return the warning for the health details, if there is one. */
	public @Nullable String warning() {
		return this.warning;
	}

	public enum Collector {

		SERIAL, PARALLEL, G1, ZGC

	}

	/**
	 * The heap and the replica after a collection.
	 *
	 * @param usedBytes the heap that the collection has left
	 * @param uncertainBytes the part of it that may have become garbage meanwhile
	 * @param includedOld whether it has collected the old generation
	 * @param writtenBytes the total size of the pages that were added or replaced so far
	 * @param hasSnapshots whether anything may hold old pages of the state
	 */
	public record Sample(long usedBytes, long uncertainBytes, boolean includedOld, long stateBytes, long writtenBytes,
			boolean hasSnapshots, long logBytes, long quotaBytes, long nanos) {

		long replacedBytes() {
			return this.writtenBytes - this.stateBytes;
		}

	}

}
