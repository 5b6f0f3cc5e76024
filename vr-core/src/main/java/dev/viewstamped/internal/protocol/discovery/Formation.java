package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import org.jspecify.annotations.Nullable;

/**
 * How far an instance has come in agreeing on the founders of a {@link FirstGroup}.
 *
 * @param answer the addresses that the latest lookup has returned
 * @param sameFounders since when this instance has chosen the same founders among them
 * @param plan a digest of those addresses and founders, once the instance is ready to
 * form that group
 */
record Formation(List<String> answer, Debounce sameFounders, @Nullable UUID plan) {

	static final Formation NONE = new Formation(List.of(), Debounce.NONE, null);

	Formation afterAnswer(List<String> next) {
		return next.equals(this.answer) ? this : new Formation(next, Debounce.NONE, null);
	}

	Formation afterChoice(UUID digest, long nowNanos) {
		Debounce same = this.sameFounders.observe(digest, nowNanos);
		return new Formation(this.answer, same, same.hasLasted(PolicyTiming.STABLE_NANOS, nowNanos) ? digest : null);
	}

	Formation withoutFounders() {
		return new Formation(this.answer, Debounce.NONE, null);
	}

}
