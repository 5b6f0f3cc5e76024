package dev.viewstamped.internal.protocol.replica.port;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Executor that runs slow work off the replica's event loop, and delivers the result back
 * on the loop. The work must be a function of values that nobody changes, so that its
 * result does not depend on when it runs.
 */
public interface BackgroundExecutor {

	/**
	 * Have work done. What one replica hands over is done in that order, one at a time.
	 * @param work runs elsewhere
	 * @param done takes the result, on the loop
	 * @param failed takes what the work threw instead, on the loop
	 * @param <T> the type of the result
	 */
	<T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed);

	/**
	 * How much work is done at the same time: more than that only waits.
	 * @return the number of threads, or what stands for them
	 */
	default int parallelism() {
		return 1;
	}

	/**
	 * Where short work is done that another member waits for: not behind long work.
	 * @return a background with an order of its own, or this one
	 */
	default BackgroundExecutor forShortWork() {
		return this;
	}

	/**
	 * Where a command of the application runs that may take long. One that was given up
	 * may go on for ever, and holds up no other.
	 * @return a background without an order, or this one
	 */
	default BackgroundExecutor forCommands() {
		return forQueries();
	}

	/**
	 * Where queries are answered, several at a time and in any order.
	 * @return a background without an order, or this one
	 */
	default BackgroundExecutor forQueries() {
		return forShortWork();
	}

}
