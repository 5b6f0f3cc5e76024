package dev.viewstamped.internal.shard.routing;

import java.time.Duration;

/**
 * Runs short tasks later, on any thread.
 */
@FunctionalInterface
public interface Scheduler {

	void schedule(Duration delay, Runnable task);

}
