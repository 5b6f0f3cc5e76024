package dev.viewstamped.internal.feature.lock;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.internal.group.FeatureLayout;
import dev.viewstamped.internal.protocol.state.Snapshot;

/**
 * Issues the fencing tokens for lock grants. A token is the replicated time of the grant
 * in microseconds since the Unix epoch, or the previous token plus one if that is
 * greater. Tokens therefore keep increasing when a new group replaces one that lost its
 * state, and they stay below 2^53 until the year 2255.
 */
public final class FencingTokens {

	/** The name of the value that holds the last token. */
	static final String VALUE = "vr.lock.token";

	/** The key under which a replicated value is stored. */
	private static final byte[] KEY = {};

	private final ReplicatedValue<Long> last;

	FencingTokens(ReplicatedState state) {
		this.last = state.value(VALUE, Long.class, 0L);
	}

	@SuppressWarnings("JavaInstantGetSecondsGetNano") // The seconds are read too
	long next(CommandContext context) {
		long token = Math.max(TimeUnit.SECONDS.toMicros(context.time().getEpochSecond())
				+ TimeUnit.NANOSECONDS.toMicros(context.time().getNano()), this.last.get() + 1);
		this.last.set(token);
		return token;
	}

	/**
	 * Reads and raises the last fencing token in the state that a restored or recovered
	 * group takes over.
	 */
	public static final class Stored implements FeatureLayout.Counters {

		/**
		 * Raise the last token above every token that the old group can have issued after
		 * this state was captured. The new group's tokens are then higher even if its
		 * replicated time is set back.
		 */
		@Override
		public Snapshot advanceCounters(Snapshot maps, long timestampNanos, long skipped) {
			long raised = Math.max(last(maps), TimeUnit.NANOSECONDS.toMicros(timestampNanos)) + skipped;
			return maps.withOnlyEntry(VALUE, KEY, Long.toString(raised).getBytes(StandardCharsets.US_ASCII));
		}

		@Override
		public long aheadNanos(Snapshot maps, long nowNanos) {
			return Math.max(0, TimeUnit.MICROSECONDS.toNanos(last(maps)) - nowNanos);
		}

		private static long last(Snapshot maps) {
			// Parse the number by hand, because a witness has no JSON mapper
			byte[] stored = maps.map(VALUE).get(KEY);
			return (stored != null) ? Long.parseLong(new String(stored, StandardCharsets.US_ASCII).replace("\"", ""))
					: 0;
		}

	}

}
