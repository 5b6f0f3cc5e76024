package dev.viewstamped.internal.protocol.discovery;

import java.util.List;

import dev.viewstamped.internal.protocol.discovery.Decision.Rule;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Discovering;
import dev.viewstamped.internal.protocol.replica.report.Condition.Discovering.Reason;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * The rules of discovery for a process that has no state: it waits, asks a group for
 * admission, or runs a replica that has yet to obtain a state.
 */
final class RulesWithoutState {

	private final DiscoveryMemory memory;

	private final Observations seen;

	/** The running group that takes precedence, if the process may join one. */
	private final @Nullable GroupSummary found;

	RulesWithoutState(DiscoveryMemory memory, Observations seen) {
		this.memory = memory;
		this.seen = seen;
		GroupSummary.Precedence precedence = seen.settings().durable() ? GroupSummary::yieldsDirectoriesTo
				: GroupSummary::yieldsTo;
		this.found = seen.round()
			.runningGroups()
			.stream()
			.filter(memory::isOfOwnInstallation)
			.filter((group) -> memory.history().mayJoin(group.id(), group.ancestry()))
			.reduce((one, other) -> isPreferred(other, one, precedence) ? other : one)
			.orElse(null);
	}

	/**
	 * Return whether there is no group to join, and this process is not starting one.
	 */
	boolean needsFounders() {
		Action attempt = this.memory.attempt();
		return this.found == null && !(attempt instanceof Action.Form || attempt instanceof Action.Continue);
	}

	Decision decide() {
		if (this.seen.local().waiting()) {
			return wanted();
		}
		return switch (this.memory.attempt()) {
			case Action.Form form when this.found == null -> asFounder(form);
			case Action.Continue _ when this.found == null -> Decision.carryOn(Rule.KEEP_CONTINUING);
			case null, default -> {
				Decision wanted = wanted();
				yield canSucceed(wanted) ? Decision.carryOn(Rule.KEEP_JOINING)
						: this.memory.onceLasted(Setback.CANNOT_JOIN, PolicyTiming.PATIENCE_NANOS, this.seen, wanted);
			}
		};
	}

	/**
	 * Return what the process would do if it had no attempt in progress.
	 */
	private Decision wanted() {
		String missingVolume = this.seen.autopilot().missingVolume();
		if (this.found != null && missingVolume != null) {
			return Decision.waiting(Rule.AWAIT_VOLUME,
					new Discovering(false, Reason.NO_VOLUME_TO_JOIN, List.of(missingVolume)));
		}
		if (this.found != null && !this.seen.round().ownAddress().isEmpty()) {
			return new Decision(Rule.JOIN, this.seen.round().join(this.found));
		}
		for (GroupSummary other : this.seen.round().runningGroups()) {
			if (!this.memory.history().mayJoin(other.id(), other.ancestry())) {
				return Decision.waiting(Rule.KEEP_DIRECTORY,
						new Discovering(false, Reason.OTHER_GROUP, this.seen.round().addressesOf(other.id())));
			}
		}
		return new FirstGroup(this.memory, this.seen).decide();
	}

	/** If neither durable group yields yet, do not let the smaller one grow. */
	private static boolean isPreferred(GroupSummary group, GroupSummary other, GroupSummary.Precedence precedence) {
		return precedence.whyYields(other, group) != null
				|| (precedence.whyYields(group, other) == null && other.isSmallerThan(group));
	}

	/**
	 * Return whether the current attempt can still succeed: either the group that was
	 * found lists this replica and will connect to it, or the decision is unchanged.
	 */
	private boolean canSucceed(Decision wanted) {
		ReplicaReport report = this.seen.local().report();
		if (this.seen.settings().durable() && this.memory.attempt() instanceof Action.Form && this.found != null
				&& this.found.hasQuorum()) {
			// A founder that has missed the bootstrap has no directory for its ID
			return false;
		}
		return (report != null && this.found != null)
				? this.found.replicas().contains(new Member(report.memberId(), this.seen.round().ownAddress()))
				: wanted.action().equals(this.memory.attempt());
	}

	/**
	 * Decide whether this founder abandons the bootstrap. It does so if another founder
	 * has evidently given up, but not if one is merely silent. Once this founder has
	 * accepted the proposal of member 0, only member 0 giving up counts, because that
	 * member could otherwise still form the group.
	 */
	private Decision asFounder(Action.Form form) {
		Round round = this.seen.round();
		Condition condition = this.seen.local().condition();
		boolean consented = form.memberId() > 0 && condition instanceof Condition.Recovering it
				&& it.phase() == Condition.Recovering.Phase.FORMING;
		// Also restart discovery if this replica itself refuses to bootstrap. It refuses
		// once any replica has reported a later epoch, which implies an earlier group
		boolean refusing = this.seen.settings().continues() && condition instanceof Condition.BootstrapRefused it
				&& it.refusing().contains(form.memberId());
		List<String> gone = refusing ? List.of(round.ownAddress())
				: form.founders()
					.members()
					.stream()
					.limit(consented ? 1 : Long.MAX_VALUE)
					.map(Member::address)
					.filter((address) -> !address.equals(round.ownAddress()) && hasGivenUp(round, address))
					.toList();
		if (gone.isEmpty()) {
			return Decision.carryOn(Rule.KEEP_FOUNDING);
		}
		return this.memory.onceLasted(consented ? Setback.PROPOSER_GAVE_UP : Setback.FOUNDER_GAVE_UP,
				PolicyTiming.PATIENCE_NANOS, this.seen,
				Decision.waiting(Rule.ABANDON_FOUNDING, new Discovering(false, Reason.UNSETTLED, gone)));
	}

	private boolean hasGivenUp(Round round, String founder) {
		ProbeResult result = round.result(founder);
		if (result instanceof ProbeResult.Unknown) {
			return round.hasDropped(founder);
		}
		return !(result instanceof ProbeResult.NoGroup it && it.plan() != null && it.plan().equals(this.memory.plan()));
	}

	/** The observations that end an attempt if they last. */
	private enum Setback {

		CANNOT_JOIN, FOUNDER_GAVE_UP, PROPOSER_GAVE_UP

	}

}
