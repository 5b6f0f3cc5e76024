package dev.viewstamped.internal.protocol.replica.report;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The commands and queries that wait at a replica.
 *
 * @param size the number of requests in the queue
 * @param delayNanos how long the oldest of them has waited
 * @param refusals how often the replica has refused a request as busy
 * @param limit the latest limit on commands, if there was one in the last second
 * @param heldNanos for how long each cause has limited commands so far
 */
public record QueueReport(int size, long delayNanos, long refusals, @Nullable WriteLimit limit,
		Map<WriteLimit.Cause, Long> heldNanos) {

	public static final QueueReport NONE = new QueueReport(0, 0, 0);

	public QueueReport(int size, long delayNanos, long refusals) {
		this(size, delayNanos, refusals, null, Map.of());
	}

	public QueueReport plus(QueueReport queries) {
		return new QueueReport(this.size + queries.size, Math.max(this.delayNanos, queries.delayNanos),
				this.refusals + queries.refusals, this.limit, this.heldNanos);
	}

}
