package dev.viewstamped.internal.protocol.client;

import java.util.concurrent.TimeUnit;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.QueryInProgress;
import dev.viewstamped.internal.protocol.message.QueryRefused;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Refused.Reason;

/**
 * A client's table of outstanding read-only queries (VR Revisited §6.3), which retries or
 * fails those that a replica refuses. Queries need no session and no window: a query that
 * is sent twice is answered twice, and the first reply wins.
 */
final class QueryTable extends PendingTable<PendingQuery> {

	private final Backoff backoff;

	private final int maxPending;

	QueryTable(int maxPending, Routing routing, Backoff backoff) {
		super(maxPending, routing, backoff);
		this.backoff = backoff;
		this.maxPending = maxPending;
	}

	/**
	 * Give stale reads extra capacity, so that they still work during a network
	 * partition, when other queries fill the table while they wait for a quorum.
	 */
	@Override
	int reserve(PendingQuery query) {
		return (query.consistency() == Consistency.STALE) ? this.maxPending : 0;
	}

	void onRefused(QueryRefused refused, long now) {
		PendingQuery query = get(refused.queryNumber());
		if (query == null) {
			return;
		}
		switch (refused.reason()) {
			case BUSY, OVERLOADED, NO_PRIMARY -> {
				scheduleRetry(query, refused.reason(), now);
				if (query.busyRefusals() >= CommandWindow.MAX_BUSY_REFUSALS) {
					reject(query, CommandRejectedException.Reason.BUSY, "the replica is overloaded. Try again later");
				}
			}
			case TOO_LARGE ->
				reject(query, CommandRejectedException.Reason.TOO_LARGE, "its result exceeds the fixed limit of "
						+ QueryReply.MAX_RESULT_BYTES + " bytes. Return it in pages, or use a local read");
			case UNKNOWN_COMMAND -> reject(query, CommandRejectedException.Reason.UNKNOWN_COMMAND,
					"the replica has no handler for it. Add one to every replica");
		}
	}

	/**
	 * Postpone the retry, which would only add load while a replica is still processing
	 * the query.
	 */
	void onInProgress(QueryInProgress inProgress, long now) {
		PendingQuery query = get(inProgress.queryNumber());
		if (query != null) {
			long silenceMillis = Math.min(inProgress.silenceMillis(), query.remainingMillis(now));
			query.onInProgress(now + TimeUnit.MILLISECONDS.toNanos(silenceMillis) + this.backoff.afterTimeout(0));
		}
	}

	/**
	 * Schedule a retry on another replica, because the response was unusable.
	 * @param reason the reason why the response was unusable
	 */
	void scheduleRetry(PendingQuery query, Reason reason, long now) {
		int refusals = query.refused(reason);
		query.onLatestRefused(reason, now + this.backoff.afterRefusal(refusals));
	}

	private void reject(PendingQuery query, CommandRejectedException.Reason reason, String detail) {
		remove(query);
		query.completion().failed(new CommandRejectedException("The query was rejected: " + detail, reason));
	}

}
