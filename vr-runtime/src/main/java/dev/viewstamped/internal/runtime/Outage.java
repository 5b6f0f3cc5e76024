package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Recovering.Phase;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.status.NodeReport;
import org.jspecify.annotations.Nullable;

/**
 * Tracks for how long this process has had no contact with a quorum, and fails calls fast
 * once that is more than half of their timeout. A call thus waits out a failover, but a
 * lasting outage does not tie up the application's threads.
 */
public final class Outage implements Consumer<NodeReport> {

	private final LongSupplier nanoTime;

	private volatile @Nullable Long sinceNanos;

	Outage(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	@Override
	public void accept(NodeReport report) {
		if (report.isAvailable() || (report.replica() != null && !lacksQuorum(report.replica()))) {
			this.sinceNanos = null;
		}
		else if (this.sinceNanos == null) {
			this.sinceNanos = this.nanoTime.getAsLong();
		}
	}

	/**
	 * Return whether a replica lacks a quorum. A recovering replica lacks one only while
	 * it waits for responses, not while it loads or fetches its state.
	 */
	private static boolean lacksQuorum(ReplicaReport replica) {
		return switch (replica.condition()) {
			case Condition.Recovering it -> it.phase() == Phase.PROBING || it.phase() == Phase.AWAITING_RESPONSES;
			case Condition.NoQuorum _ -> true;
			case Condition it when it.code() == Code.STATE_LOST -> true;
			case null, default -> replica.status().hasLog() && !replica.quorum().hasQuorum();
		};
	}

	/**
	 * Return how long the outage has lasted, or zero if there is none.
	 */
	public Duration duration() {
		Long since = this.sinceNanos;
		return (since != null) ? Duration.ofNanos(this.nanoTime.getAsLong() - since) : Duration.ZERO;
	}

	VrClient guard(VrClient client) {
		return new FailFastClient(client);
	}

	private final class FailFastClient implements VrClient {

		private final VrClient delegate;

		private final VrClient waiting;

		FailFastClient(VrClient delegate) {
			this.delegate = delegate;
			this.waiting = (delegate.waiting() != delegate) ? new FailFastClient(delegate.waiting()) : this;
		}

		@Override
		public VrClient waiting() {
			return this.waiting;
		}

		@Override
		public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
			return isLasting(timeout) ? refuse() : this.delegate.submit(command, timeout);
		}

		@Override
		public CompletableFuture<Reply> submit(byte[] command, Duration timeout, BooleanSupplier awaited) {
			return isLasting(timeout) ? refuse() : this.delegate.submit(command, timeout, awaited);
		}

		@Override
		public CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber,
				Duration timeout) {
			boolean needsQuorum = consistency == Consistency.LINEARIZABLE || consistency == Consistency.LEASE;
			return (needsQuorum && isLasting(timeout)) ? refuse()
					: this.delegate.query(query, consistency, afterOpNumber, timeout);
		}

		private boolean isLasting(Duration timeout) {
			return Outage.this.sinceNanos != null && duration().compareTo(timeout.dividedBy(2)) > 0;
		}

		private <T> CompletableFuture<T> refuse() {
			return CompletableFuture
				.failedFuture(new ReplicaUnavailableException("To this instance, the group has been unavailable for "
						+ duration().toMillis() + " ms. The call was not sent and was not applied"));
		}

	}

}
