package dev.viewstamped.internal.protocol.discovery;

import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.discovery.Decision.Rule;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.report.Condition.Discovering;
import dev.viewstamped.internal.protocol.replica.report.Condition.Yielded;

/**
 * The rules of discovery for a process whose replica has state. Each of the three
 * situations lists its rules in order, and the first one that applies decides.
 *
 * @param local the replica's own view of its group
 * @param memberId the replica's ID
 */
record RulesWithState(DiscoveryMemory memory, Observations seen, GroupSummary local, int memberId) {

	Decision decide() {
		if (this.local.resuming()) {
			return beforeResuming();
		}
		return this.seen.settings().durable() ? withRunningDirectory() : inMemory();
	}

	// @formatter:off
	private Decision inMemory() {
		return joinSuccessor((other) -> this.seen.settings().continues() && other.hasQuorum())
			.or(this::whileStopped)
			.or(() -> yieldToOtherGroup(GroupSummary::yieldsTo))
			.or(this::rejoin)
			.orElse(Decision.carryOn(Rule.STAY_IN_GROUP));
	}

	private Decision withRunningDirectory() {
		return whileStopped()
			.or(this::fenceCopy)
			.or(() -> joinSuccessor((other) -> !other.stopped()))
			.or(() -> yieldToOtherGroup(GroupSummary::yieldsDirectoriesTo))
			.or(this::awaitYoungerGroup)
			.or(this::rejoin)
			.orElse(Decision.carryOn(Rule.STAY_IN_GROUP));
	}

	private Decision beforeResuming() {
		Resumption resumption = new Resumption(this.memory, this.seen, bestInformed(), this.memberId);
		return resumption.awaitLookup()
			.or(this::fenceCopy)
			.or(() -> joinSuccessor((other) -> !other.stopped()))
			.or(() -> yieldToOtherGroup(GroupSummary::yieldsDirectoriesTo))
			.or(this::awaitYoungerGroup)
			.orElseGet(resumption::decide);
	}
	// @formatter:on

	private Optional<Decision> fenceCopy() {
		return new Copies(this.memory, this.seen, this.local, this.memberId).decide();
	}

	/**
	 * Join a group that has replaced this one in a forced recovery and has kept all of
	 * this replica's log, because that loses nothing.
	 */
	private Optional<Decision> joinSuccessor(Predicate<GroupSummary> joinable) {
		return groups().stream()
			.filter(joinable)
			.filter((other) -> other.ancestry().hasInherited(this.local.id(), this.local.logPosition()))
			.findFirst()
			.map((successor) -> new Decision(Rule.JOIN_SUCCESSOR, this.seen.round().join(successor)));
	}

	/**
	 * Keep a stopped replica's state for the operator, unless it has only yielded to a
	 * group that has since fallen silent.
	 */
	private Optional<Decision> whileStopped() {
		if (!this.local.stopped()) {
			return Optional.empty();
		}
		return Optional
			.of(this.seen.resumableYield().isPresent() ? whileSuspended() : Decision.carryOn(Rule.STAY_STOPPED));
	}

	private Decision whileSuspended() {
		for (GroupSummary other : groups()) {
			if (other.succeeds(this.local.id())) {
				return new Decision(Rule.YIELD_FOR_GOOD, yieldTo(other, Yielded.Reason.PREDECESSOR));
			}
		}
		GroupSummary own = bestInformed();
		boolean mayResume = this.seen.local().mayLoseCommands();
		// A replica that has not yielded has the whole log, so there is nothing to keep
		boolean mayRejoin = !own.stopped() && own.logPosition().compareTo(this.local.logPosition()) >= 0;
		if (!this.seen.round().rivalsOf(this.local).isEmpty() || !(mayResume || mayRejoin)) {
			return Decision.carryOn(Rule.STAY_SUSPENDED);
		}
		Decision decision = mayResume ? new Decision(Rule.RESUME, new Action.Resume())
				: new Decision(Rule.REJOIN, this.seen.round().join(own));
		return this.memory.onceLasted(decision.rule(), PolicyTiming.RESUME_NANOS, this.seen, decision);
	}

	/**
	 * Yield to a group that takes precedence, at once if this group has a quorum.
	 * Otherwise wait first: if both briefly lack a quorum, each could yield to the other.
	 */
	private Optional<Decision> yieldToOtherGroup(GroupSummary.Precedence precedence) {
		GroupSummary own = bestInformed();
		for (GroupSummary other : groups()) {
			Yielded.Reason reason = precedence.whyYields(own, other);
			if (reason != null && !this.memory.standoff().isWith(other)) {
				return Optional.of(this.memory.onceLasted(other.id(),
						(own.hasQuorum() || this.local.resuming()) ? 0 : PolicyTiming.PATIENCE_NANOS, this.seen,
						new Decision(Rule.YIELD, yieldTo(other, reason))));
			}
		}
		return Optional.empty();
	}

	/**
	 * Keep the directory unfenced during a {@link Standoff}, until its time is up.
	 */
	private Optional<Decision> awaitYoungerGroup() {
		Standoff standoff = this.memory.standoff();
		GroupSummary rival = standoff.rival();
		if (rival == null) {
			return Optional.empty();
		}
		if (standoff.hasExpired(this.seen.nowNanos())) {
			return Optional.of(new Decision(Rule.YIELD, yieldTo(rival, Yielded.Reason.WAIT_EXPIRED)));
		}
		return Optional.of(this.memory.onceLasted(rival.id(), this.local.resuming() ? 0 : PolicyTiming.PATIENCE_NANOS,
				this.seen, Decision.waiting(Rule.AWAIT_YOUNGER_GROUP, new Discovering(Discovering.Reason.YOUNGER_GROUP,
						rival.addresses(), this.local.comparedWith(rival)))));
	}

	/**
	 * Join the own group again if it serves in a complete epoch without this replica.
	 */
	private Optional<Decision> rejoin() {
		GroupSummary own = bestInformed();
		boolean replaced = !this.local.hasQuorum() && own.epoch() >= this.local.epoch() && own.checked()
				&& own.hasQuorum() && !own.lists(this.memberId);
		return replaced ? Optional.of(this.memory.onceLasted(own.id(), PolicyTiming.PATIENCE_NANOS, this.seen,
				new Decision(Rule.REJOIN, this.seen.round().join(own)))) : Optional.empty();
	}

	private GroupSummary bestInformed() {
		return this.seen.round().bestInformed(this.local);
	}

	private Collection<GroupSummary> groups() {
		return this.seen.round().groups().values().stream().filter(this.memory::isOfOwnInstallation).toList();
	}

	private Action yieldTo(GroupSummary other, Yielded.Reason reason) {
		return new Action.Yield(
				new Yielded(this.local.comparedWith(other), this.seen.round().addressesOf(other.id()), reason));
	}

}
