package dev.viewstamped.internal.feature.kubernetes;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * Runs on the primary and decides which outdated pod a rolling update evicts next. Pods
 * are evicted one at a time, and all members must be normal again before the next
 * eviction. Unhealthy pods go first. The primary's own pod goes last, and transfers
 * leadership as it shuts down. An earlier transfer would not work, because an older
 * release would transfer leadership back.
 * <p>
 * This reconciler acts only on a StatefulSet with the {@code OnDelete} update strategy.
 * The built-in rolling update continues even while a member is down, which can cost the
 * group its quorum.
 *
 * @param addresses the pod addresses
 * @param tolerance the thresholds within which a member counts as healthy
 */
record RolloutReconciler(PodAddresses addresses, HealthThresholds tolerance) {

	private static final int SMALLEST = 3;

	/**
	 * Determine the next step from the current state alone, regardless of earlier steps.
	 * @param set the StatefulSet, or {@code null} if there is none
	 * @param report the replica of this pod, or {@code null} unless it is the primary
	 */
	ReconcilerAction reconcile(@Nullable ObservedStatefulSet set, @Nullable ReplicaReport report) {
		MembershipView leader = MembershipView.of(report, this.tolerance);
		if (leader == null || set == null || !set.onDelete()) {
			return ReconcilerAction.REST;
		}
		if (!set.settled()) {
			return new ReconcilerAction.Wait("set-changing",
					"The StatefulSet controller has not observed the latest change yet");
		}
		List<ObservedPod> outdated = set.pods().stream().filter(set::isOutdated).toList();
		if (outdated.isEmpty()) {
			return leader.isHeldUp() ? new ReconcilerAction.Wait("upgrade-held-up",
					"All pods use the current "
							+ "template, but the group has not upgraded to the new formats. It is waiting for "
							+ leader.upgrade().waitingFor())
					: ReconcilerAction.REST;
		}
		ReconcilerAction.Wait refused = refuse(set, leader);
		return (refused != null) ? refused : next(set, leader, outdated);
	}

	private ReconcilerAction.@Nullable Wait refuse(ObservedStatefulSet set, MembershipView leader) {
		if (leader.isChanging()) {
			return new ReconcilerAction.Wait("change-under-way", leader.change());
		}
		List<String> wanted = this.addresses.first(set.replicas());
		if (wanted.size() != leader.members().size() || !new HashSet<>(wanted).containsAll(leader.addresses())) {
			return new ReconcilerAction.Wait("scale-pending",
					"Some pods are outdated, but the rollout cannot start until the members " + leader.addresses()
							+ " match the " + set.replicas() + " pods of the StatefulSet");
		}
		if (set.replicas() < SMALLEST) {
			return new ReconcilerAction.Wait("group-too-small", "A group of " + set.replicas()
					+ " loses its quorum when one pod restarts. Delete the outdated pods manually");
		}
		for (int ordinal = 0; ordinal < set.replicas(); ordinal++) {
			ObservedPod pod = set.pod(ordinal);
			if (pod == null || pod.terminating()) {
				return new ReconcilerAction.Wait("pod-restarting",
						"Waiting for pod " + new PodName(this.addresses.set(), ordinal) + ", which is being replaced");
			}
		}
		return null;
	}

	private ReconcilerAction next(ObservedStatefulSet set, MembershipView leader, List<ObservedPod> outdated) {
		List<ObservedPod> broken = new ArrayList<>();
		ObservedPod own = null;
		for (Member member : leader.members()) {
			ObservedPod pod = set.pod(this.addresses.ordinal(member.address()));
			if (member.memberId() == leader.self()) {
				own = pod;
			}
			if (pod != null && (!pod.ready() || !leader.follows(member))) {
				broken.add(pod);
			}
		}
		if (broken.size() == 1 && leader.absent() <= 1 && outdated.contains(broken.get(0))
				&& !broken.get(0).equals(own)) {
			return new ReconcilerAction.Evict(broken.get(0));
		}
		if (!broken.isEmpty() || leader.absent() > 0) {
			return new ReconcilerAction.Wait("member-not-normal",
					"The rollout is paused with " + outdated.size()
							+ " outdated pods until all members are in normal status; not normal: "
							+ (broken.isEmpty() ? leader.absent() + " members" : names(broken)));
		}
		if (set.availablePods() < set.replicas()) {
			return new ReconcilerAction.Wait("pod-not-available", "Only " + set.availablePods() + " of "
					+ set.replicas() + " pods have been ready for 'minReadySeconds'");
		}
		for (int i = outdated.size() - 1; i >= 0; i--) {
			if (!outdated.get(i).equals(own)) {
				return new ReconcilerAction.Evict(outdated.get(i));
			}
		}
		return new ReconcilerAction.Evict(outdated.get(0));
	}

	private static String names(List<ObservedPod> pods) {
		return pods.stream().map((pod) -> pod.name().toString()).toList().toString();
	}

}
