package dev.viewstamped.internal.io.runtime;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.PeerReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Role;
import dev.viewstamped.internal.protocol.replica.port.Status;

/**
 * Graceful shutdown policy: decides whether a stopping replica must hand over the primary
 * role, wait for other members, or may exit.
 */
final class DrainRule {

	private final long viewChangeTimeoutNanos;

	private final Departure departure;

	private boolean othersSuffice;

	/**
	 * Create a rule.
	 * @param viewChangeTimeoutNanos silence after which a member counts as out of contact
	 * @param departure whether the group is to go on without this member
	 */
	DrainRule(long viewChangeTimeoutNanos, Departure departure) {
		this.viewChangeTimeoutNanos = viewChangeTimeoutNanos;
		this.departure = departure;
	}

	/**
	 * What is to be done now.
	 * @param report the node
	 * @return the step
	 */
	Step next(NodeReport report) {
		ReplicaReport replica = report.replica();
		if (replica == null || replica.configuration().size() == 1) {
			return Step.done("no other member depends on it");
		}
		if (!isOfUse(replica)) {
			return Step.done("its status is " + replica.status().label());
		}
		if (replica.status() == Status.TRANSITIONING || this.departure.isExpected()) {
			return replacement(replica);
		}
		return restart(report, replica);
	}

	private Step restart(NodeReport report, ReplicaReport replica) {
		List<String> missing = new ArrayList<>();
		List<Integer> others = others(report, replica, missing);
		// Those that are heard and have no state do not count
		int normal = Math.min(others.size(), replica.quorum().reachable() - 1);
		int needed = Math.min(replica.quorum().needed(), replica.configuration().size() - 1);
		boolean allStop = areAllStopping(replica);
		// Once is enough: those that stop together must not wait for each other
		this.othersSuffice |= normal >= needed || allStop;
		if (!this.othersSuffice && !canBeReplaced(replica, others.size(), needed)) {
			return Step.done("the members needed for a quorum without it are not expected to return");
		}
		if (replica.role() == Role.PRIMARY && !others.isEmpty() && !allStop) {
			return new Step(Kind.HAND_OVER, "until another member is the primary");
		}
		if (this.othersSuffice) {
			return Step.done("the other members no longer need it");
		}
		return new Step(Kind.WAIT, "until " + needed + " other members are in normal status (currently " + normal
				+ ", missing: " + String.join(", ", missing) + ")");
	}

	/**
	 * Whether those that are heard, be it for the last time, all stop.
	 */
	private boolean areAllStopping(ReplicaReport replica) {
		List<PeerReport> heard = replica.peers()
			.stream()
			.filter((peer) -> replica.configuration().contains(peer.memberId()) && isHeard(peer))
			.toList();
		return !heard.isEmpty() && heard.stream().allMatch(PeerReport::stopping);
	}

	/**
	 * Whether members that are away may come back and take the state from those that are
	 * here. Too few of these have nothing to give. And where all members are on one
	 * machine, it is people who start them, and who wait for this one to stop.
	 */
	private static boolean canBeReplaced(ReplicaReport replica, int others, int needed) {
		return replica.quorum().reachable() >= needed && (others >= needed || !isOnOneMachine(replica.configuration()));
	}

	private static boolean isOnOneMachine(Configuration configuration) {
		return configuration.members()
			.stream()
			.map((member) -> member.address().substring(0, member.address().lastIndexOf(':')))
			.distinct()
			.count() == 1;
	}

	/**
	 * Whether the others would lose anything with this replica.
	 */
	private static boolean isOfUse(ReplicaReport replica) {
		boolean member = replica.configuration().contains(replica.memberId())
				|| replica.status() == Status.TRANSITIONING;
		return member && replica.status() != Status.RETIRED && replica.status() != Status.STOPPED
				&& replica.status() != Status.RECOVERING;
	}

	private static Step replacement(ReplicaReport replica) {
		if (replica.role() == Role.PRIMARY) {
			return new Step(Kind.HAND_OVER, "until another member is the primary");
		}
		return new Step(Kind.WAIT, "until the group has removed it");
	}

	private List<Integer> others(NodeReport report, ReplicaReport replica, List<String> missing) {
		List<Integer> others = new ArrayList<>();
		for (Member member : replica.configuration().members()) {
			if (member.memberId() == replica.memberId()) {
				continue;
			}
			boolean heard = replica.peers()
				.stream()
				.anyMatch((peer) -> peer.memberId() == member.memberId() && isHeard(peer));
			if (heard && isConnected(report, member.memberId())) {
				others.add(member.memberId());
			}
			else {
				missing.add(member.address());
			}
		}
		return others;
	}

	private boolean isHeard(PeerReport peer) {
		return peer.silentNanos() >= 0 && peer.silentNanos() <= this.viewChangeTimeoutNanos;
	}

	private static boolean isConnected(NodeReport report, int memberId) {
		return report.links().stream().anyMatch((link) -> link.memberId() == memberId && link.connected());
	}

	/**
	 * What a step is.
	 */
	enum Kind {

		/** Give the role of the primary to another member. */
		HAND_OVER,

		/** Go on as a member. */
		WAIT,

		/** Nothing is left to do. */
		DONE

	}

	/**
	 * A step.
	 *
	 * @param kind what it is
	 * @param reason what is waited for, or why nothing is
	 */
	record Step(Kind kind, String reason) {

		private static Step done(String reason) {
			return new Step(Kind.DONE, reason);
		}

	}

}
