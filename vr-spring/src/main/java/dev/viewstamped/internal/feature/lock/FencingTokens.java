package dev.viewstamped.internal.feature.lock;

import java.util.concurrent.TimeUnit;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;

/**
 * Issues the fencing tokens for lock grants. A token is the replicated time of the grant
 * in microseconds since the Unix epoch, or the previous token plus one if that is
 * greater. Tokens therefore keep increasing when a new group replaces one that lost its
 * state, and they stay below 2^53 until the year 2255.
 */
final class FencingTokens {

	/** The name of the value that holds the last token. */
	static final String VALUE = "vr.lock.token";

	private final ReplicatedValue<Long> last;

	FencingTokens(ReplicatedState state) {
		this.last = state.value(VALUE, Long.class, 0L);
	}

	long next(CommandContext context) {
		long token = Math.max(TimeUnit.SECONDS.toMicros(context.time().getEpochSecond())
				+ TimeUnit.NANOSECONDS.toMicros(context.time().getNano()), this.last.get() + 1);
		this.last.set(token);
		return token;
	}

}
