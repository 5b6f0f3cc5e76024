package dev.viewstamped.internal.runtime;

import dev.viewstamped.internal.protocol.state.OldPages;

/**
 * The share of the JVM heap that one replica may use, and how that share is divided. All
 * replicas hold the same state and log, so limits that are too large for the heap would
 * make them all run out of memory together.
 * <p>
 * The limits are chosen for the worst single event, which is heavy writing at the quota
 * beside a lagging replica. Its {@linkplain #peakBytes() sum} leaves room for the
 * application. In a small heap, first the log shrinks for that, and then the state.
 *
 * @param bytes the size of the replica's share
 */
public record HeapBudget(long bytes) {

	/** The buffers and the stack of a request in Tomcat. */
	public static final int SERVLET_REQUEST_BYTES = 120 * 1024;

	private static final long MEGABYTE = 1 << 20;

	private static final int HEAP_PER_APPLICATION = 6;

	/** What a small Spring Boot application needs for itself. */
	private static final long MIN_APPLICATION_BYTES = 40 * MEGABYTE;

	/** What such an application needs while it loads a state. */
	private static final long STARTING_APPLICATION_BYTES = 64 * MEGABYTE;

	/** The state's part of the pages. The rest is for old pages. */
	private static final double STATE_FRACTION = 0.8;

	private static final int HEAP_PER_SMALL_STATE = 10;

	private static final int HEAP_PER_SWEEP_STEP = 64;

	private static final long MIN_REVOKED_BYTES = MEGABYTE;

	/** The log is this many times as large as what it retains for lagging replicas. */
	private static final int LOG_PER_RETAINED_LOG = 5;

	private static final long PREFERRED_MIN_LOG_BYTES = 40 * MEGABYTE;

	/** Two checkpoint intervals, whose 8 MB are the same in every heap, and a fifth. */
	private static final long MIN_LOG_BYTES = 20 * MEGABYTE;

	/**
	 * The heap for each byte of the log's limit. A backup's log may exceed the limit by a
	 * third, and the queued requests take up to five sixteenths of it.
	 */
	private static final double HEAP_PER_LOG_BYTE = 4.0 / 3 + 5.0 / 16;

	private static final int HEAP_PER_DISK_BACKLOG = 8;

	private static final int HEAP_PER_CALLS = 16;

	private static final int HEAP_PER_REQUESTS = 8;

	private static final int HEAP_PER_BUFFER = 32;

	private static final long MIN_QUEUE_BYTES = 8 * MEGABYTE;

	private static final long MAX_SEND_QUEUE_BYTES = 32 * MEGABYTE;

	private static final long MAX_CALL_BYTES = 64 * MEGABYTE;

	private static final long MAX_RESULT_BYTES = 64 * MEGABYTE;

	private static final long MAX_CHANGE_BUFFER_BYTES = 16 * MEGABYTE;

	/**
	 * Divide the maximum heap size evenly among the given number of replicas.
	 * @param replicas the number of replicas in this JVM
	 * @return the budget of each replica
	 */
	public static HeapBudget sharedBy(int replicas) {
		return new HeapBudget(Runtime.getRuntime().maxMemory() / replicas);
	}

	/** Return whether this is the only replica in its JVM. */
	public boolean isWholeHeap() {
		// The maximum of the parallel collector varies
		return this.bytes > Runtime.getRuntime().maxMemory() / 3 * 2;
	}

	/**
	 * Return the smallest budget whose default quota holds a given state.
	 */
	static HeapBudget forState(long stateBytes) {
		HeapBudget budget = new HeapBudget((long) (2 * stateBytes / STATE_FRACTION));
		while (budget.stateBytes() < stateBytes) {
			budget = new HeapBudget(budget.bytes + MEGABYTE);
		}
		return budget;
	}

	/**
	 * Return whether a state can be loaded at all, even if it exceeds the quota.
	 */
	boolean canLoad(long stateBytes) {
		return stateBytes <= Math.max(this.bytes / 2, (this.bytes - STARTING_APPLICATION_BYTES) / 4 * 3);
	}

	/**
	 * Return the sum of the limits that one event can reach together, with the default
	 * quota and command size.
	 */
	public long peakBytes() {
		return pageBytes() + (long) (HEAP_PER_LOG_BYTE * logBytes()) + bufferBytes();
	}

	/**
	 * Return the heap that an application can take beside a full state, its old pages,
	 * and a quarter of the budget for the usual log and the collector.
	 */
	long applicationBytes(long quotaBytes) {
		return this.bytes - this.bytes / 4 - (long) (quotaBytes / STATE_FRACTION);
	}

	/** Return the largest quota that leaves an application the given heap. */
	long quotaBeside(long applicationBytes) {
		return (long) (STATE_FRACTION * Math.max(0, applicationBytes(0) - applicationBytes));
	}

	/** Return the heap that the application's share leaves for the library. */
	private long libraryBytes() {
		return this.bytes - Math.max(this.bytes / HEAP_PER_APPLICATION, MIN_APPLICATION_BYTES);
	}

	/** Return the send queue to a lagging replica, plus the changes for listeners. */
	private long bufferBytes() {
		return sendQueueBytes(0) + changeBufferBytes();
	}

	/**
	 * Return the heap for the state and its old pages, which is normally half of the
	 * budget. It is never below a quarter, although the sum of a tiny budget then exceeds
	 * it.
	 */
	private long pageBytes() {
		long roomBytes = libraryBytes() - (long) Math.ceil(HEAP_PER_LOG_BYTE * logBytes()) - bufferBytes();
		return Math.clamp(roomBytes, this.bytes / 4, this.bytes / 2);
	}

	/**
	 * Return the default quota for the replicated state, which is normally two fifths of
	 * the budget.
	 */
	public long stateBytes() {
		return (long) (STATE_FRACTION * pageBytes());
	}

	/**
	 * Return the largest state that leaves room for a copy of itself. It is the default
	 * quota if old pages cannot leave the heap.
	 */
	public long copyableStateBytes() {
		return stateBytes() / 2;
	}

	public OldPages.Limits oldPages() {
		return new OldPages.Limits(pageBytes(), this.bytes / HEAP_PER_SWEEP_STEP, this.bytes / HEAP_PER_SMALL_STATE,
				MIN_REVOKED_BYTES);
	}

	/**
	 * Return the limit for the results that are kept for retries. Each checkpoint copies
	 * them.
	 */
	public long resultBytes() {
		return Math.min(MAX_RESULT_BYTES, this.bytes / HEAP_PER_BUFFER);
	}

	/**
	 * Return the limit for what one command reads, changes and publishes, as objects.
	 */
	public long commandBytes() {
		return stateBytes() / 2;
	}

	/**
	 * Return the limit for the log of a replica that keeps the state.
	 */
	public long logBytes() {
		long preferredBytes = Math.max(PREFERRED_MIN_LOG_BYTES, LOG_PER_RETAINED_LOG * (this.bytes / HEAP_PER_BUFFER));
		long roomBytes = (long) ((libraryBytes() - this.bytes / 2 - bufferBytes()) / HEAP_PER_LOG_BYTE);
		return Math.max(Math.min(MIN_LOG_BYTES, this.bytes / 3), Math.min(preferredBytes, roomBytes));
	}

	/**
	 * Return the limit for log entries that are retained for lagging replicas.
	 */
	public long retainedLogBytes() {
		return logBytes() / LOG_PER_RETAINED_LOG;
	}

	/**
	 * Return the limit for the log of a witness that keeps no state.
	 * @return the limit in bytes, which is three eighths of the budget
	 */
	public long witnessLogBytes() {
		return this.bytes / 8 * 3;
	}

	/**
	 * Return the limit for messages that are queued on one connection.
	 */
	public int sendQueueBytes(int maxCommandBytes) {
		return (int) queueBytes(Math.min(MAX_SEND_QUEUE_BYTES, this.bytes / HEAP_PER_BUFFER), maxCommandBytes);
	}

	/**
	 * Return the limit for the calls of this process that have not completed.
	 */
	public long callBytes(int maxCommandBytes) {
		return queueBytes(Math.min(MAX_CALL_BYTES, this.bytes / HEAP_PER_CALLS), maxCommandBytes);
	}

	/**
	 * Return the limit for the HTTP requests that wait for the group.
	 */
	public long requestBytes() {
		return this.bytes / HEAP_PER_REQUESTS;
	}

	/** A queue holds at least two commands of the largest size. */
	private static long queueBytes(long shareBytes, int maxCommandBytes) {
		return Math.max(shareBytes, Math.max(MIN_QUEUE_BYTES, 2L * maxCommandBytes));
	}

	/**
	 * Return the limit for changes and events that are buffered for listeners.
	 */
	public long changeBufferBytes() {
		return Math.min(MAX_CHANGE_BUFFER_BYTES, this.bytes / HEAP_PER_BUFFER);
	}

	/**
	 * Return the limit for log entries that wait for a slow disk.
	 */
	public long diskBacklogBytes() {
		return this.bytes / HEAP_PER_DISK_BACKLOG;
	}

}
