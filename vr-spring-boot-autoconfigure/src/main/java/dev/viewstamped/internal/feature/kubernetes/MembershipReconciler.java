package dev.viewstamped.internal.feature.kubernetes;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * Runs on the primary and decides the next reconfiguration (§7) or scaling step that
 * brings the group's membership in line with the desired size of the StatefulSet. The
 * members are the pods with the lowest ordinals. A missing pod does not change the
 * membership, because Kubernetes recreates it and it recovers.
 * <p>
 * When a StatefulSet is scaled down, Kubernetes stops the surplus pods immediately, so
 * the reconfiguration must succeed without them. A step therefore removes at most two
 * members, which leaves a quorum of the old group for any odd size of five or more. With
 * the target annotation, the group shrinks first and the StatefulSet follows.
 */
final class MembershipReconciler {

	private static final int MOST_REMOVED = 2;

	private static final long NEVER = Long.MIN_VALUE;

	private final PodAddresses addresses;

	private final HealthThresholds tolerance;

	private long unsettledSinceNanos = NEVER;

	MembershipReconciler(PodAddresses addresses, HealthThresholds tolerance) {
		this.addresses = addresses;
		this.tolerance = tolerance;
	}

	/**
	 * Determine the next step from the current state alone, regardless of earlier steps.
	 * @param set the StatefulSet, or {@code null} if there is none
	 * @param report the replica of this pod, or {@code null} unless it is the primary
	 */
	ReconcilerAction reconcile(@Nullable ObservedStatefulSet set, @Nullable ReplicaReport report, long nowNanos) {
		MembershipView leader = MembershipView.of(report, this.tolerance);
		if (leader == null) {
			this.unsettledSinceNanos = NEVER;
			return ReconcilerAction.REST;
		}
		if (set == null) {
			return new ReconcilerAction.Wait("set-missing", "There is no StatefulSet '" + this.addresses.set() + "'");
		}
		if (set.firstOrdinal() != 0) {
			return new ReconcilerAction.Wait("ordinals", "The ordinals of the StatefulSet start at "
					+ set.firstOrdinal() + ", but its first pod must be member 0. Remove 'spec.ordinals'");
		}
		return reconcile(set, leader, nowNanos);
	}

	private ReconcilerAction reconcile(ObservedStatefulSet set, MembershipView leader, long nowNanos) {
		TargetSize target = TargetSize.of(set);
		if (target.problem() != null) {
			return target.problem();
		}
		int size = target.members();
		if (size > set.replicas()) {
			return new ReconcilerAction.Scale(Math.min(size, set.replicas() + ((set.replicas() % 2 == 0) ? 1 : 2)));
		}
		List<String> wanted = this.addresses.first(size);
		List<String> removed = without(leader.addresses(), wanted);
		List<String> added = without(wanted, leader.addresses());
		if (leader.isChanging()) {
			return new ReconcilerAction.Wait("change-under-way", leader.change());
		}
		if (removed.isEmpty() && added.isEmpty()) {
			this.unsettledSinceNanos = NEVER;
			return (size < set.replicas()) ? new ReconcilerAction.Scale(Math.max(size, set.replicas() - 2))
					: ReconcilerAction.REST;
		}
		ReconcilerAction.Wait refused = refuse(set, leader, removed, added, size);
		if (refused == null) {
			refused = awaitMembers(set, leader, removed, size, nowNanos);
		}
		return (refused != null) ? refused : new ReconcilerAction.Reconfigure(leader.epoch(), wanted);
	}

	private ReconcilerAction.@Nullable Wait refuse(ObservedStatefulSet set, MembershipView leader, List<String> removed,
			List<String> added, int size) {
		List<String> foreign = removed.stream().filter((address) -> this.addresses.ordinal(address) < 0).toList();
		if (!foreign.isEmpty()) {
			return new ReconcilerAction.Wait("foreign-members",
					"Members " + foreign + " are not pods of the StatefulSet '" + this.addresses.set()
							+ "'. Change the membership with POST /actuator/vr/reconfiguration");
		}
		if (removed.size() > MOST_REMOVED) {
			int present = leader.addresses().size();
			int next = present - MOST_REMOVED;
			return new ReconcilerAction.Wait("step-too-large",
					"Scaling from " + present + " to " + size + " members would remove " + removed.size()
							+ " members in one step and lose the quorum. Scale to " + (next + 1 - next % 2)
							+ " first, wait until the group has that size, then continue");
		}
		List<String> missing = added.stream().filter((address) -> !leader.hasStandby(address)).toList();
		return missing.isEmpty() ? null
				: new ReconcilerAction.Wait("waiting-for-pods",
						"The membership will not change until all new pods have joined as standbys; missing: "
								+ missing.stream().map((address) -> describe(set, address)).toList());
	}

	private String describe(ObservedStatefulSet set, String address) {
		ObservedPod pod = set.pod(this.addresses.ordinal(address));
		String state = (pod == null) ? "no such pod" : pod.terminating() ? "pod terminating" : "pod has not joined";
		return address + " (" + state + ")";
	}

	/**
	 * Wait for any remaining member that is not normal, because it is probably
	 * restarting. Do not wait if the pods to be removed are already terminating, because
	 * they may disappear at any moment. The wait is bounded, because growing the group is
	 * the remedy for a member that stays down.
	 */
	private ReconcilerAction.@Nullable Wait awaitMembers(ObservedStatefulSet set, MembershipView leader,
			List<String> removed, int size, long nowNanos) {
		List<String> unsettled = new ArrayList<>();
		int gone = 0;
		for (Member member : leader.members()) {
			if (removed.contains(member.address())) {
				gone += leader.follows(member) ? 0 : 1;
			}
			else if (!leader.follows(member)) {
				unsettled.add(member.address());
			}
		}
		int absent = Math.max(unsettled.size(), leader.absent() - gone);
		if (absent == 0) {
			this.unsettledSinceNanos = NEVER;
			return null;
		}
		if (this.unsettledSinceNanos == NEVER) {
			this.unsettledSinceNanos = nowNanos;
		}
		if (size - absent < size / 2 + 1) {
			return new ReconcilerAction.Wait("no-quorum-after", "Of the " + size + " members after the change, "
					+ absent + " would not be in normal status " + unsettled + ". Restore them first");
		}
		boolean leaving = removed.stream().anyMatch((address) -> isLeaving(set, address));
		boolean patient = nowNanos - this.unsettledSinceNanos < this.tolerance.patienceNanos();
		return (!leaving && patient) ? new ReconcilerAction.Wait("member-not-normal",
				"Waiting for " + absent + " members to return to normal status " + unsettled) : null;
	}

	private boolean isLeaving(ObservedStatefulSet set, String address) {
		ObservedPod pod = set.pod(this.addresses.ordinal(address));
		return pod == null || pod.terminating();
	}

	private static List<String> without(List<String> addresses, List<String> others) {
		return addresses.stream().filter((address) -> !others.contains(address)).toList();
	}

}
