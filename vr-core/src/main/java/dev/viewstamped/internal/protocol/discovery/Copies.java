package dev.viewstamped.internal.protocol.discovery;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;

/**
 * The rules that fence a copy of a storage directory, which would vote without the
 * entries that its original has acknowledged.
 *
 * @param local the own replica's view of its group
 */
record Copies(DiscoveryMemory memory, Observations seen, GroupSummary local, int memberId) {

	/**
	 * Orders two replicas with one ID, so that the lesser is fenced. Both must come to
	 * the same result, so logs are compared only while they cannot grow.
	 */
	static final Comparator<GroupSummary> BY_STANDING = Comparator.comparing(GroupSummary::hasQuorum)
		.thenComparingLong(GroupSummary::epoch)
		.thenComparing((it) -> it.hasQuorum() ? Viewstamp.ZERO : it.logPosition())
		.thenComparing((it) -> !it.resuming());

	Optional<Decision> decide() {
		return fence(this::isPreferredDuplicate, Decision.Rule.FENCE_DUPLICATE, Condition.Yielded.Reason.DUPLICATE)
			.or(() -> fence(this::hasEpochThatWasNeverLogged, Decision.Rule.FENCE_OUTDATED_COPY,
					Condition.Yielded.Reason.OUTDATED_COPY));
	}

	private boolean isPreferredDuplicate(ProbeResult.InGroup other) {
		// An only voter has a quorum by itself, even as an outdated copy
		boolean outdated = other.group().voters() == 1 && other.group().epoch() < this.local.epoch();
		int standing = BY_STANDING.compare(other.group(), this.local);
		boolean winsTie = !other.address().isEmpty() && other.address().compareTo(this.seen.round().ownAddress()) < 0;
		return other.memberId() == this.memberId && !outdated && (standing > 0 || (standing == 0 && winsTie));
	}

	/** No epoch can start without the only voter, once that has applied its own log. */
	private boolean hasEpochThatWasNeverLogged(ProbeResult.InGroup other) {
		ReplicaReport report = this.seen.local().report();
		return this.local.voters() == 1 && this.local.isVoter(this.memberId)
				&& other.group().epoch() > this.local.epoch()
				&& (report == null || (report.available() && other.memberId() != this.memberId));
	}

	/**
	 * A running replica waits, so that two are not fenced for what each saw at another
	 * time.
	 */
	private Optional<Decision> fence(Predicate<ProbeResult.InGroup> evidence, Decision.Rule rule,
			Condition.Yielded.Reason reason) {
		return this.seen.round()
			.replicasOf(this.local.id())
			.filter(evidence)
			.findFirst()
			.map((other) -> this.memory.onceLasted(rule, this.local.resuming() ? 0 : PolicyTiming.PATIENCE_NANOS,
					this.seen,
					new Decision(rule, new Action.Yield(new Condition.Yielded(this.local.comparedWith(other.group()),
							List.of(other.address()), reason)))));
	}

}
