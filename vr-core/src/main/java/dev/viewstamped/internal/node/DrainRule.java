package dev.viewstamped.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.replica.report.AutopilotReport;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.WitnessReport;

/**
 * Graceful shutdown policy. Decides whether a stopping replica must transfer leadership,
 * must wait for other members, or may exit. It waits for a view-change quorum, because
 * the others must be able to replace their primary without it.
 */
public final class DrainRule {

	private final long viewChangeTimeoutNanos;

	private final BooleanSupplier departure;

	private boolean othersSuffice;

	/**
	 * Create a rule.
	 * @param viewChangeTimeoutNanos the time without a message after which a member
	 * counts as out of contact
	 * @param departure whether this member is leaving the group permanently
	 */
	public DrainRule(long viewChangeTimeoutNanos, BooleanSupplier departure) {
		this.viewChangeTimeoutNanos = viewChangeTimeoutNanos;
		this.departure = departure;
	}

	/**
	 * Decide the next step.
	 * @param replica the node's current report
	 * @param connected whether messages can be sent to a member
	 */
	public Step next(ReplicaReport replica, IntPredicate connected) {
		if (replica.membership().autopilot() != null) {
			return leave(replica, replica.membership().autopilot());
		}
		if (replica.configuration().size() == 1) {
			return Step.done("no other member depends on it");
		}
		if (!isNeeded(replica)) {
			return Step.done("its status is " + replica.status().label());
		}
		if (replica.status() == Status.TRANSITIONING || this.departure.getAsBoolean()) {
			return replacement(replica);
		}
		return restart(replica, connected);
	}

	/**
	 * Decide the next step of the shutdown in a group that manages its own members. The
	 * reconfiguration that takes the vote from this member also chooses a new primary.
	 */
	private static Step leave(ReplicaReport replica, AutopilotReport autopilot) {
		return switch (autopilot.drain()) {
			case UNANNOUNCED -> new Step(Kind.WAIT, "until the group has committed that it is leaving");
			case VOTING ->
				new Step(Kind.WAIT, "until it has given up its vote, or no starting instance is left to take it");
			case TRANSITIONING -> new Step(Kind.WAIT, "until the new members have the state");
			case RETIRED -> Step.done("the members do not need it");
			case ON_DISK -> keepPlace(replica);
			case STRANDED -> Step.done("it has no state, and reaches no replica that has");
			case ALL_STOPPING ->
				Step.done("no instance remains that could take over, so a state that is not on disk ends here");
		};
	}

	private static Step keepPlace(ReplicaReport replica) {
		Configuration voters = replica.configuration();
		long staying = replica.peers()
			.stream()
			.filter((peer) -> !peer.stopping() && peer.health().acknowledges())
			.count();
		if (replica.role() == Role.PRIMARY && staying >= voters.majority()) {
			return new Step(Kind.TRANSFER_LEADERSHIP, "until another member is the primary");
		}
		return Step.done("its state stays on disk. The group needs the directories of %s of these voters: %s".formatted(
				voters.majority(),
				voters.members()
					.stream()
					.map((it) -> "member " + it.memberId() + " at " + it.address())
					.collect(Collectors.joining(", "))));
	}

	private Step restart(ReplicaReport replica, IntPredicate connected) {
		List<String> missing = new ArrayList<>();
		List<Integer> others = others(replica, connected, missing);
		int normal = 0;
		for (PeerReport peer : replica.peers()) {
			if (!others.contains(peer.memberId())) {
				continue;
			}
			if (peer.health().acknowledges()) {
				normal++;
			}
			else {
				missing.add("member " + peer.memberId() + ((peer.obstacle() == Obstacle.DISK) ? ", because of its disk"
						: ", which does not acknowledge"));
			}
		}
		int needed = Math.min(replica.quorum().viewChange(), replica.configuration().size() - 1);
		boolean allStopping = areAllStopping(replica);
		// Once the other members suffice, remember it even if they later stop too, so
		// that members that shut down together do not wait for each other
		WitnessReport witness = replica.membership().witness();
		this.othersSuffice |= (normal >= needed && !witness.underReplicated()) || allStopping;
		if (!this.othersSuffice && witness.underReplicated() && replica.quorum().hasQuorum()) {
			return new Step(Kind.WAIT, "until the group is no longer under-replicated");
		}
		if (!this.othersSuffice && !canBeReplaced(replica, others.size(), needed)) {
			return Step.done("the members needed for a quorum without it are not expected to return");
		}
		boolean hasSuccessor = others.stream().anyMatch((memberId) -> !witness.isWitness(memberId));
		boolean canTransfer = hasSuccessor && (this.othersSuffice || replica.quorum().canChangeView());
		if (replica.role() == Role.PRIMARY && canTransfer && !allStopping) {
			return new Step(Kind.TRANSFER_LEADERSHIP, "until another member is the primary");
		}
		if (this.othersSuffice) {
			return Step.done("the other members no longer need it");
		}
		return new Step(Kind.WAIT, "until " + needed + " other members are in normal status (currently " + normal
				+ ", missing: " + String.join(", ", missing) + ")");
	}

	/**
	 * Return whether all members in recent contact are stopping, including any that have
	 * already sent their last message.
	 */
	private boolean areAllStopping(ReplicaReport replica) {
		List<PeerReport> inContact = replica.peers()
			.stream()
			.filter((peer) -> replica.configuration().contains(peer.memberId()) && isInContact(peer))
			.toList();
		return !inContact.isEmpty() && inContact.stream().allMatch(PeerReport::stopping);
	}

	/**
	 * Return whether it is worth delaying the shutdown until absent members return. It is
	 * not if too few members remain for them to recover from. Nor is it if all members
	 * are on one machine, where a developer presumably starts them by hand and is waiting
	 * for this one to stop.
	 */
	private static boolean canBeReplaced(ReplicaReport replica, int others, int needed) {
		boolean enoughRemain = replica.quorum().hasQuorum() || replica.quorum().reachable() >= needed;
		return enoughRemain && (others >= needed || !isOnOneMachine(replica.configuration()));
	}

	private static boolean isOnOneMachine(Configuration configuration) {
		return configuration.members()
			.stream()
			.map((member) -> member.address().substring(0, member.address().lastIndexOf(':')))
			.distinct()
			.count() == 1;
	}

	/**
	 * Return whether the other members depend on this replica in any way.
	 */
	private static boolean isNeeded(ReplicaReport replica) {
		boolean member = replica.configuration().contains(replica.memberId())
				|| replica.status() == Status.TRANSITIONING;
		return member && replica.status() != Status.RETIRED && replica.status() != Status.STOPPED
				&& replica.status() != Status.RECOVERING;
	}

	private static Step replacement(ReplicaReport replica) {
		if (replica.role() == Role.PRIMARY) {
			return new Step(Kind.TRANSFER_LEADERSHIP, "until another member is the primary");
		}
		return new Step(Kind.WAIT, "until the group has removed it");
	}

	private List<Integer> others(ReplicaReport replica, IntPredicate connected, List<String> missing) {
		List<Integer> others = new ArrayList<>();
		for (Member member : replica.configuration().members()) {
			if (member.memberId() == replica.memberId()) {
				continue;
			}
			boolean inContact = replica.peers()
				.stream()
				.anyMatch((peer) -> peer.memberId() == member.memberId() && isInContact(peer));
			if (inContact && connected.test(member.memberId())) {
				others.add(member.memberId());
			}
			else {
				missing.add(member.address());
			}
		}
		return others;
	}

	private boolean isInContact(PeerReport peer) {
		return peer.silentNanos() >= 0 && peer.silentNanos() <= this.viewChangeTimeoutNanos;
	}

	/**
	 * What a stopping replica does next.
	 */
	public enum Kind {

		/** Transfer leadership to another member. */
		TRANSFER_LEADERSHIP,

		/** Keep running as a member. */
		WAIT,

		/** Stop now. */
		DONE

	}

	/**
	 * A step of the drain.
	 *
	 * @param kind the kind of step
	 * @param reason what the replica is waiting for, or why it does not need to wait
	 */
	public record Step(Kind kind, String reason) {

		private static Step done(String reason) {
			return new Step(Kind.DONE, reason);
		}

	}

}
