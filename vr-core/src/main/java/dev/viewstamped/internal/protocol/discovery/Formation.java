package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import org.jspecify.annotations.Nullable;

/**
 * How far an instance has come in agreeing on the founders of a {@link FirstGroup}.
 *
 * @param sameAnswer since when the lookups have returned the same addresses
 * @param sameAnswerWithoutGroup the same, but at most since a group was last found
 * @param sameFounders since when this instance has chosen the same founders among them
 * @param plan a digest of those addresses and founders, once the instance is ready to
 * form that group
 */
record Formation(Debounce sameAnswer, Debounce sameAnswerWithoutGroup, Debounce sameFounders, @Nullable UUID plan) {

	static final Formation NONE = new Formation(Debounce.NONE, Debounce.NONE, Debounce.NONE, null);

	Formation afterAnswer(List<String> answer, long nowNanos) {
		Formation next = new Formation(this.sameAnswer.observe(answer, nowNanos),
				this.sameAnswerWithoutGroup.observe(answer, nowNanos), this.sameFounders, this.plan);
		return answer.equals(this.sameAnswer.observed()) ? next : next.withoutFounders();
	}

	Formation afterChoice(UUID digest, boolean awaitsOthers, long nowNanos) {
		Debounce same = this.sameFounders.observe(digest, nowNanos);
		return new Formation(this.sameAnswer, this.sameAnswerWithoutGroup, same,
				(same.hasLasted(PolicyTiming.STABLE_NANOS, nowNanos) && !awaitsOthers) ? digest : null);
	}

	Formation afterFindingGroup() {
		return new Formation(this.sameAnswer, Debounce.NONE, Debounce.NONE, null);
	}

	Formation withoutFounders() {
		return new Formation(this.sameAnswer, this.sameAnswerWithoutGroup, Debounce.NONE, null);
	}

}
