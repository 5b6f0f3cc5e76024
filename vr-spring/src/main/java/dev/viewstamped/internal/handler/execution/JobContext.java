package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.CommandContext;
import dev.viewstamped.internal.map.key.Partition;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link CommandContext} that only the background jobs on maps use.
 */
public interface JobContext {

	/**
	 * Put a background job in the queue for a partition that a transaction has locked.
	 * Later calls wait briefly behind it, so that they cannot starve the job.
	 * @param job identifies the job, which gives up any earlier place in a queue
	 * @param partition the partition, or {@code null} for none
	 */
	void reserve(Object job, @Nullable Partition partition);

	static JobContext of(CommandContext context) {
		return (JobContext) context;
	}

}
