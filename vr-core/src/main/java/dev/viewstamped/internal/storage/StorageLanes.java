package dev.viewstamped.internal.storage;

/**
 * Executor for disk I/O with two serial queues, called lanes: one for journal commits,
 * and one for background work such as writing checkpoints. Tasks in the same lane run
 * sequentially, in submission order. Tasks in different lanes may run concurrently.
 */
public interface StorageLanes extends AutoCloseable {

	/**
	 * The serial queues in which disk I/O tasks run.
	 */
	enum Lane {

		/**
		 * Work that the replica is waiting for.
		 */
		COMMIT,

		/**
		 * Long-running work that nothing waits for.
		 */
		BACKGROUND

	}

	/**
	 * Submit a task to one of the serial queues, and return immediately.
	 */
	void execute(Lane lane, Runnable task);

	/**
	 * Pause a {@link Lane#BACKGROUND} task to leave disk bandwidth for other work. May
	 * return immediately.
	 * @param nanos the length of the pause
	 */
	void pause(long nanos);

	/**
	 * Return the monotonic time, for measuring durations.
	 */
	long nanoTime();

	/**
	 * Return the wall-clock time.
	 * @return the time in milliseconds since the Unix epoch
	 */
	long currentTimeMillis();

	/**
	 * Wait for the running tasks to finish, and accept no new ones.
	 */
	@Override
	void close();

	/**
	 * Let threads that are waiting for a CPU run first. Returns at once if there are
	 * none.
	 */
	default void yieldCpu() {
	}

}
