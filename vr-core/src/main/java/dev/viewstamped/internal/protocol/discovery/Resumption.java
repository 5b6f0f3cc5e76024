package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.discovery.Decision.Rule;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupAge;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.report.Condition.Discovering;
import dev.viewstamped.internal.protocol.replica.report.Condition.Discovering.Reason;

/**
 * The rules for when a directory resumes, unless it is fenced.
 *
 * @param own its group, as the best informed replica sees it
 */
record Resumption(DiscoveryMemory memory, Observations seen, GroupSummary own, int memberId) {

	/**
	 * Wait for a lookup that lists this instance. A group of several may use its stored
	 * addresses instead, but an only voter would serve without having asked anyone.
	 */
	Optional<Decision> awaitLookup() {
		Round round = this.seen.round();
		boolean hasAddress = !round.ownAddress().isEmpty();
		if (round.lookupProblem() != null && (!hasAddress || this.own.voters() == 1)) {
			return Optional.of(Decision.waiting(Rule.AWAIT_LOOKUP,
					new Discovering(false, Reason.LOOKUP_FAILED, List.of(round.lookupProblem()))));
		}
		return hasAddress ? Optional.empty() : Optional
			.of(Decision.waiting(Rule.AWAIT_LOOKUP, new Discovering(false, Reason.NOT_LISTED, round.answer())));
	}

	Decision decide() {
		Round round = this.seen.round();
		for (ProbeResult.InGroup other : round.replicasOf(this.own.id()).toList()) {
			if (other.memberId() == this.memberId) {
				return awaitOther(Rule.AWAIT_DUPLICATE, Reason.DUPLICATE, List.of(other.address()), other.group());
			}
		}
		for (GroupSummary other : round.rivalsOf(this.own)) {
			if (this.memory.isOfOwnInstallation(other) && mustWaitFor(other)) {
				return awaitOther(Rule.AWAIT_OTHER_GROUP, Reason.OTHER_GROUP, round.addressesOf(other.id()), other);
			}
		}
		// An instance that has yet to answer may have a larger group, or the original of
		// this directory
		List<String> starting = round.answer()
			.stream()
			.filter((it) -> round.hasFailed(it, ProbeResult.Unknown.Cause.STARTING))
			.toList();
		if (!starting.isEmpty() && this.own.voters() < Configuration.MIN_FAULT_TOLERANT && !this.own.hasQuorum()) {
			return Decision.waiting(Rule.AWAIT_OTHER_GROUP, new Discovering(false, Reason.OTHERS_START, starting));
		}
		return this.memory.onceLasted(Rule.RESUME_DIRECTORY,
				(round.hasSlowProbe() || !starting.isEmpty()) ? PolicyTiming.PATIENCE_NANOS : 0, this.seen,
				new Decision(Rule.RESUME_DIRECTORY, new Action.Resume()));
	}

	private Decision awaitOther(Rule rule, Reason reason, List<String> addresses, GroupSummary other) {
		GroupSummary local = Objects.requireNonNull(this.seen.local().group());
		return Decision.waiting(rule, new Discovering(reason, addresses, local.comparedWith(other)));
	}

	/**
	 * Return whether another group leaves it open which of the two is meant. A larger one
	 * may be about to regain its quorum. Beside one that serves, a minority may be stale.
	 */
	private boolean mustWaitFor(GroupSummary other) {
		if (this.own.hasQuorum() || other.yieldsDirectoriesTo(this.own) != null) {
			return false;
		}
		if (other.mayBeShadowedBy(this.own) && hasWrittenLater(other)) {
			// The older group has taken over already, and the two must not take turns
			return true;
		}
		long present = Stream
			.concat(Stream.of(this.memberId),
					this.seen.round().replicasOf(this.own.id()).map(ProbeResult.InGroup::memberId))
			.distinct()
			.filter(this.own::isVoter)
			.count();
		return this.own.isSmallerThan(other) || (other.hasQuorum() && present <= this.own.voters() / 2);
	}

	/** A stale disk whose time had jumped ahead has no later write. */
	private boolean hasWrittenLater(GroupSummary other) {
		long formedNanos = TimeUnit.MILLISECONDS.toNanos(GroupAge.formedMillis(this.own.id()));
		long writeNanos = other.facts().lastWriteNanos();
		return writeNanos > Math.max(formedNanos, this.own.facts().lastWriteNanos())
				&& writeNanos < this.seen.wallClockNanos() + PolicyTiming.PATIENCE_NANOS;
	}

}
