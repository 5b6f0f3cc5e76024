package dev.viewstamped.internal.protocol.replica.port;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Executor that runs slow work off the replica's event loop and delivers the result on
 * the loop. The work must depend only on values that are never modified, so that its
 * result does not depend on when it runs.
 */
public interface BackgroundExecutor {

	/**
	 * Submit work. The work of one replica runs sequentially, in the order of submission.
	 * @param work the work to run off the event loop
	 * @param done receives the result on the event loop
	 * @param failed receives any exception on the event loop instead
	 */
	<T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed);

	/**
	 * Return how many tasks can run concurrently. Further tasks are queued.
	 */
	default int parallelism() {
		return 1;
	}

	/**
	 * Return the executor for short tasks that another member is waiting for, so that
	 * they are not queued behind long ones.
	 * @return an executor with its own ordering, or this executor
	 */
	default BackgroundExecutor forShortWork() {
		return this;
	}

	/**
	 * Return the executor for application commands that may be slow. An aborted command
	 * may run forever without blocking any other.
	 */
	default BackgroundExecutor forCommands() {
		return forQueries();
	}

	/**
	 * Return an executor for one kind of query. Its tasks run concurrently and in any
	 * order, and do not wait for those of other kinds.
	 */
	default BackgroundExecutor forQueries() {
		return forShortWork();
	}

}
