package dev.viewstamped.internal.feature.gateway;

import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.feature.gateway.BucketStore.Request;
import dev.viewstamped.internal.feature.gateway.Limit.Decision;
import org.jspecify.annotations.Nullable;

/**
 * What this instance last heard of the buckets that it has used. The table has a fixed
 * size, and a key displaces another with the same slot. Not thread-safe.
 */
final class RecentBuckets {

	private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

	private final @Nullable Entry[] slots = new Entry[4096];

	void put(Request request, long tokens, long refillNanos) {
		this.slots[slotOf(request)] = new Entry(request, tokens, refillNanos);
	}

	/** Return a denial if the bucket is known to lack tokens until its next refill. */
	@Nullable Decision findDenial(Request request, long nowNanos) {
		Entry entry = find(request);
		return (entry != null && nowNanos - entry.refillNanos() < 0 && entry.tokens() < request.limit().cost())
				? new Decision(false, entry.tokens()) : null;
	}

	/** Decide as if no other instance took tokens. */
	Decision take(Request request, long nowNanos) {
		Entry known = find(request);
		Entry entry = (known != null) ? known : new Entry(request, request.limit().capacity(), nowNanos);
		long refills = Math.max(0, Math.floorDiv(nowNanos - entry.refillNanos(), SECOND) + 1);
		Decision decision = request.limit().take(request.limit().refill(entry.tokens(), refills));
		put(request, decision.remaining(), entry.refillNanos() + refills * SECOND);
		return decision;
	}

	private @Nullable Entry find(Request request) {
		Entry entry = this.slots[slotOf(request)];
		return (entry != null && entry.request().equals(request)) ? entry : null;
	}

	private int slotOf(Request request) {
		return Math.floorMod(request.key().hashCode(), this.slots.length);
	}

	private record Entry(Request request, long tokens, long refillNanos) {
	}

}
