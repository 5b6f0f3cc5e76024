package dev.viewstamped.internal.feature.kubernetes;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.GroupStatus.Member;
import dev.viewstamped.internal.spi.platform.PodAddresses;
import dev.viewstamped.internal.spi.platform.ReplicaView;
import org.jspecify.annotations.Nullable;

/**
 * Runs on the primary and decides the next reconfiguration (§7) or scaling step that
 * brings the group's membership in line with the desired size of the StatefulSet. The
 * members are the pods with the lowest ordinals. A missing pod does not change the
 * membership, because Kubernetes recreates it and it recovers.
 * <p>
 * When a StatefulSet is scaled down, Kubernetes stops the surplus pods immediately, so
 * the reconfiguration must succeed without them. A step therefore removes at most two
 * members, which leaves a replication quorum of the old group for any odd size of five or
 * more. With the target annotation, the group shrinks first and the StatefulSet follows.
 * <p>
 * A group with a witness has a fixed size, so this reconciler does not resize it.
 */
final class MembershipReconciler {

	private static final int MAX_REMOVED = 2;

	private static final long NEVER = Long.MIN_VALUE;

	private final PodAddresses addresses;

	private final long gracePeriodNanos;

	private long unhealthySinceNanos = NEVER;

	MembershipReconciler(PodAddresses addresses, long gracePeriodNanos) {
		this.addresses = addresses;
		this.gracePeriodNanos = gracePeriodNanos;
	}

	/**
	 * Determine the next step from the current state alone, regardless of earlier steps.
	 * @param set the StatefulSet, or {@code null} if there is none
	 * @param view the replica of this pod, or {@code null} unless it is the primary
	 */
	ReconcilerAction reconcile(@Nullable ObservedStatefulSet set, @Nullable ReplicaView view, long nowNanos) {
		if (view == null) {
			this.unhealthySinceNanos = NEVER;
			return ReconcilerAction.NONE;
		}
		if (set == null) {
			return new ReconcilerAction.Wait("set-missing", "There is no StatefulSet '" + this.addresses.set() + "'");
		}
		if (set.firstOrdinal() != 0) {
			return new ReconcilerAction.Wait("ordinals", "The ordinals of the StatefulSet start at "
					+ set.firstOrdinal() + ", but its first pod must be member 0. Remove 'spec.ordinals'");
		}
		for (Member member : view.members()) {
			// Also recognize a witness by its address, because a restarted primary may
			// not have learned that an offline member is a witness
			if (view.isWitness(member) || this.addresses.isWitness(member.address())) {
				return rest(set, view, member);
			}
		}
		return resize(set, view, nowNanos);
	}

	private ReconcilerAction rest(ObservedStatefulSet set, ReplicaView view, Member witness) {
		String reason = "the size is fixed while the group has the witness " + witness.address();
		long pods = view.addresses().stream().filter((address) -> this.addresses.ordinal(address) >= 0).count();
		if (set.replicas() == pods && set.target() == null) {
			return new ReconcilerAction.Rest("rests, because " + reason);
		}
		return new ReconcilerAction.Wait("size-fixed",
				"The StatefulSet requests another size, but " + reason + ". Scale it to " + pods
						+ " replicas without the annotation " + ObservedStatefulSet.TARGET_ANNOTATION
						+ ", or change the membership with POST /actuator/vr/reconfiguration");
	}

	private ReconcilerAction resize(ObservedStatefulSet set, ReplicaView view, long nowNanos) {
		TargetSize target = TargetSize.of(set);
		if (target.problem() != null) {
			return target.problem();
		}
		int size = target.members();
		if (size > set.replicas()) {
			return new ReconcilerAction.Scale(Math.min(size, set.replicas() + ((set.replicas() % 2 == 0) ? 1 : 2)));
		}
		List<String> desired = this.addresses.first(size);
		List<String> removed = without(view.addresses(), desired);
		List<String> added = without(desired, view.addresses());
		if (view.isChanging()) {
			return new ReconcilerAction.Wait("change-under-way", view.change());
		}
		if (removed.isEmpty() && added.isEmpty()) {
			this.unhealthySinceNanos = NEVER;
			return (size < set.replicas()) ? new ReconcilerAction.Scale(Math.max(size, set.replicas() - 2))
					: ReconcilerAction.NONE;
		}
		ReconcilerAction.Wait blocker = findBlocker(set, view, removed, added, size);
		if (blocker == null) {
			blocker = findUnhealthyMembers(set, view, removed, size, nowNanos);
		}
		return (blocker != null) ? blocker : new ReconcilerAction.Reconfigure(view.epoch(), desired);
	}

	private ReconcilerAction.@Nullable Wait findBlocker(ObservedStatefulSet set, ReplicaView view, List<String> removed,
			List<String> added, int size) {
		List<String> foreign = removed.stream().filter((address) -> this.addresses.ordinal(address) < 0).toList();
		if (!foreign.isEmpty()) {
			return new ReconcilerAction.Wait("foreign-members",
					"Members " + foreign + " are not pods of the StatefulSet '" + this.addresses.set()
							+ "'. Change the membership with POST /actuator/vr/reconfiguration");
		}
		if (removed.size() > MAX_REMOVED) {
			int current = view.addresses().size();
			int next = current - MAX_REMOVED;
			return new ReconcilerAction.Wait("step-too-large",
					"Scaling from " + current + " to " + size + " members would remove " + removed.size()
							+ " members in one step and lose the quorum. Scale to " + (next + 1 - next % 2)
							+ " first, wait until the group has that size, then continue");
		}
		List<String> missing = added.stream().filter((address) -> !view.hasStandby(address)).toList();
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
	private ReconcilerAction.@Nullable Wait findUnhealthyMembers(ObservedStatefulSet set, ReplicaView view,
			List<String> removed, int size, long nowNanos) {
		List<String> unhealthy = new ArrayList<>();
		int gone = 0;
		for (Member member : view.members()) {
			if (removed.contains(member.address())) {
				gone += view.isCaughtUp(member) ? 0 : 1;
			}
			else if (!view.isCaughtUp(member)) {
				unhealthy.add(member.address());
			}
		}
		int absent = Math.max(unhealthy.size(), view.absent() - gone);
		if (absent == 0) {
			this.unhealthySinceNanos = NEVER;
			return null;
		}
		if (this.unhealthySinceNanos == NEVER) {
			this.unhealthySinceNanos = nowNanos;
		}
		if (size - absent < view.viewChangeQuorum(size)) {
			return new ReconcilerAction.Wait("no-quorum-after", "Of the " + size + " members after the change, "
					+ absent + " would not be in normal status " + unhealthy + ". Restore them first");
		}
		boolean leaving = removed.stream().anyMatch((address) -> isLeaving(set, address));
		boolean withinGracePeriod = nowNanos - this.unhealthySinceNanos < this.gracePeriodNanos;
		return (!leaving && withinGracePeriod) ? new ReconcilerAction.Wait("member-not-normal",
				"Waiting for " + absent + " members to return to normal status " + unhealthy) : null;
	}

	private boolean isLeaving(ObservedStatefulSet set, String address) {
		ObservedPod pod = set.pod(this.addresses.ordinal(address));
		return pod == null || pod.terminating();
	}

	private static List<String> without(List<String> addresses, List<String> others) {
		return addresses.stream().filter((address) -> !others.contains(address)).toList();
	}

}
