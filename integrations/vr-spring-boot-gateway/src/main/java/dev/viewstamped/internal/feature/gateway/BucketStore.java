package dev.viewstamped.internal.feature.gateway;

import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.internal.feature.gateway.Limit.Decision;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.InternalCommandContext;

/**
 * The token buckets in the replicated state, which has only those that are not full.
 * Callers choose the keys, so the buckets are bounded and outside the quota. None is
 * evicted, which would lift its limit. At the bound, the new keys of a route share a few
 * buckets instead.
 */
public final class BucketStore implements GroupExtension {

	/** With its expiry time, a bucket takes less than a tenth of this. */
	private static final int QUOTA_BYTES_PER_BUCKET = 2048;

	private static final int SHARED_PER_ROUTE = 256;

	private final ReplicatedMap<UUID, Bucket> buckets;

	public BucketStore(ReplicatedState state) {
		this.buckets = state.map("vr.gateway.buckets", UUID.class, Bucket.class);
	}

	@Override
	public List<Object> handlers() {
		return List.of(this);
	}

	@ReplicatedCommand("vr.gateway.take")
	Taken take(Take command, CommandContext context) {
		// The share of a map that is not the library's is the whole quota
		long bound = Math.max(SHARED_PER_ROUTE,
				InternalCommandContext.of(context).shareBytes("") / QUOTA_BYTES_PER_BUCKET);
		Instant now = context.time();
		List<Decision> decisions = command.requests()
			.stream()
			.map((request) -> take(request, now.getEpochSecond(), bound))
			.toList();
		return new Taken(decisions, 1_000_000_000 - now.get(ChronoField.NANO_OF_SECOND), this.buckets.size(), bound);
	}

	private Decision take(Request request, long second, long bound) {
		Limit limit = request.limit();
		UUID shared = new UUID(request.route(), Math.floorMod(request.key().hashCode(), SHARED_PER_ROUTE));
		// A key may have used the shared bucket so far, so its own one starts from that
		UUID source = this.buckets.containsKey(request.key()) ? request.key() : shared;
		UUID target = (this.buckets.size() < bound) ? request.key() : source;
		Bucket bucket = this.buckets.get(source);
		if (bucket == null && this.buckets.size() >= 2 * bound) {
			return new Decision(false, 0);
		}
		Decision decision = limit
			.take((bucket != null) ? limit.refill(bucket.tokens(), second - bucket.second()) : limit.capacity());
		if (decision.allowed()) {
			this.buckets.putUntil(target, new Bucket(decision.remaining(), second),
					Instant.ofEpochSecond(second + limit.secondsToFill(decision.remaining())));
		}
		return decision;
	}

	record Bucket(long tokens, long second) {
	}

	/** A request for tokens, with the hashes of its route and of its route and key. */
	record Request(int route, UUID key, Limit limit) {
	}

	@UsesGlobalState
	record Take(List<Request> requests) implements Command<Taken> {
	}

	/** The decisions, the time until the next refill, and how full the store is. */
	record Taken(List<Decision> decisions, int refillNanos, long buckets, long bound) {
	}

}
