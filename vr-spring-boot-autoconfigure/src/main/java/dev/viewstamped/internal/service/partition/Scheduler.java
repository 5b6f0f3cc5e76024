package dev.viewstamped.internal.service.partition;

import java.time.Duration;

/**
 * Runs short tasks later, on any thread.
 */
@FunctionalInterface
public interface Scheduler {

	void schedule(Duration delay, Runnable task);

}
