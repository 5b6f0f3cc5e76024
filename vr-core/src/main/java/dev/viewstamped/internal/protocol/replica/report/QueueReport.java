package dev.viewstamped.internal.protocol.replica.report;

/**
 * The commands and queries that wait at a replica.
 *
 * @param size the number of requests in the queue
 * @param delayNanos how long the oldest of them has waited
 * @param refusals how often the replica has refused a request as busy
 */
public record QueueReport(int size, long delayNanos, long refusals) {

	public static final QueueReport NONE = new QueueReport(0, 0, 0);

	public QueueReport plus(QueueReport other) {
		return new QueueReport(this.size + other.size, Math.max(this.delayNanos, other.delayNanos),
				this.refusals + other.refusals);
	}

}
