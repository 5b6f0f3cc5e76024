package dev.viewstamped.internal.runtime;

import dev.viewstamped.internal.protocol.state.OldPages;

/**
 * The share of the JVM heap that one replica may use, and how that share is divided. All
 * replicas hold the same state and log, so limits that are too large for the heap would
 * make them all run out of memory together.
 * <p>
 * The state and its old pages take half of the budget. The other limits and the
 * application share the rest, which is not enough for all of those limits at once.
 *
 * @param bytes the size of the replica's share
 */
public record HeapBudget(long bytes) {

	private static final double HEAP_PER_STATE = 2.5;

	/** A state of this size can be in the heap twice. */
	private static final int HEAP_PER_COPYABLE_STATE = 5;

	private static final int HEAP_PER_SMALL_STATE = 10;

	private static final int HEAP_PER_SWEEP_STEP = 64;

	private static final long MIN_REVOKED_BYTES = 1 << 20;

	private static final long MAX_RESULT_BYTES = 64L << 20;

	/** What a small Spring Boot application needs for itself. */
	private static final long APPLICATION_BYTES = 64L << 20;

	private static final int HEAP_PER_COMMAND = 5;

	private static final int HEAP_PER_RETAINED_LOG_IF_SMALL = 12;

	/**
	 * The minimum size of the log that is retained for lagging replicas, unless the heap
	 * is small. The limit for the whole in-memory log is derived from it, and must leave
	 * room for the entries of two checkpoint intervals.
	 */
	private static final long MIN_RETAINED_LOG_BYTES = 8L << 20;

	private static final int HEAP_PER_DISK_BACKLOG = 8;

	private static final int HEAP_PER_BUFFER = 32;

	private static final int MAX_SEND_QUEUE_BYTES = 32 << 20;

	private static final long MAX_CHANGE_BUFFER_BYTES = 16L << 20;

	/**
	 * Divide the maximum heap size evenly among the given number of replicas.
	 * @param replicas the number of replicas in this JVM
	 * @return the budget of each replica
	 */
	public static HeapBudget sharedBy(int replicas) {
		return new HeapBudget(Runtime.getRuntime().maxMemory() / replicas);
	}

	/**
	 * Return the budget whose default quota holds a given state.
	 */
	static HeapBudget forState(long stateBytes) {
		return new HeapBudget((long) (stateBytes * HEAP_PER_STATE));
	}

	/**
	 * Return whether a state can be loaded at all, even if it exceeds the quota.
	 */
	boolean canLoad(long stateBytes) {
		return stateBytes <= Math.max(this.bytes / 2, (this.bytes - APPLICATION_BYTES) / 4 * 3);
	}

	/**
	 * Return the default quota for the replicated state.
	 */
	public long stateBytes() {
		return (long) (this.bytes / HEAP_PER_STATE);
	}

	/**
	 * Return the largest state that leaves room for a copy of itself. It is the default
	 * quota if old pages cannot leave the heap.
	 */
	public long copyableStateBytes() {
		return this.bytes / HEAP_PER_COPYABLE_STATE;
	}

	public OldPages.Limits oldPages() {
		return new OldPages.Limits(this.bytes / 2, this.bytes / HEAP_PER_SWEEP_STEP, this.bytes / HEAP_PER_SMALL_STATE,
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
	 * Return the limit for the entries that one command reads and changes, as objects.
	 */
	public long commandBytes() {
		return this.bytes / HEAP_PER_COMMAND;
	}

	/**
	 * Return the limit for log entries that are retained for lagging replicas.
	 */
	public long retainedLogBytes() {
		return Math.max(this.bytes / HEAP_PER_BUFFER,
				Math.min(MIN_RETAINED_LOG_BYTES, this.bytes / HEAP_PER_RETAINED_LOG_IF_SMALL));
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
	public int sendQueueBytes() {
		return (int) Math.min(MAX_SEND_QUEUE_BYTES, this.bytes / HEAP_PER_BUFFER);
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
