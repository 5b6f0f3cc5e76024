package dev.viewstamped.internal.io.runtime;

/**
 * The part of the JVM's heap that one replica may use, and its division. All replicas
 * hold the same state and log, so bounds that are too large for the heap would end all of
 * them together.
 * <p>
 * The parts add up to much less than the whole. Pages that changed since a checkpoint are
 * on the heap twice, G1 takes up to twice the size for a large array, and the application
 * needs memory too.
 *
 * @param bytes the size of that part
 */
public record HeapBudget(long bytes) {

	private static final int HEAP_PER_STATE = 5;

	private static final int HEAP_PER_RETAINED_LOG_IF_SMALL = 12;

	/**
	 * The bound of the whole log is a multiple, and must cover two checkpoint intervals.
	 */
	private static final long MIN_RETAINED_LOG_BYTES = 8L << 20;

	private static final int HEAP_PER_BUFFER = 32;

	private static final int MAX_SEND_QUEUE_BYTES = 32 << 20;

	private static final long MAX_CHANGE_BUFFER_BYTES = 16L << 20;

	/**
	 * Divide the maximum heap evenly.
	 * @param replicas the number of replicas in this JVM
	 * @return the budget of each
	 */
	public static HeapBudget sharedBy(int replicas) {
		return new HeapBudget(Runtime.getRuntime().maxMemory() / replicas);
	}

	/**
	 * Return the default quota of the replicated state.
	 * @return bytes
	 */
	public long stateBytes() {
		return this.bytes / HEAP_PER_STATE;
	}

	/**
	 * Return the bound of the log entries that are retained for lagging replicas.
	 * @return bytes
	 */
	public long retainedLogBytes() {
		return Math.max(this.bytes / HEAP_PER_BUFFER,
				Math.min(MIN_RETAINED_LOG_BYTES, this.bytes / HEAP_PER_RETAINED_LOG_IF_SMALL));
	}

	/**
	 * Return the bound of the messages that wait to be sent on one connection.
	 * @return bytes
	 */
	public int sendQueueBytes() {
		return (int) Math.min(MAX_SEND_QUEUE_BYTES, this.bytes / HEAP_PER_BUFFER);
	}

	/**
	 * Return the bound of the changes and events that wait for listeners.
	 * @return bytes
	 */
	public long changeBufferBytes() {
		return Math.min(MAX_CHANGE_BUFFER_BYTES, this.bytes / HEAP_PER_BUFFER);
	}

}
