package dev.viewstamped.internal.feature.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import dev.viewstamped.GroupStatus.Member;
import dev.viewstamped.internal.spi.platform.PodAddresses;
import dev.viewstamped.internal.spi.platform.PodName;
import dev.viewstamped.internal.spi.platform.ReplicaView;
import org.jspecify.annotations.Nullable;

/**
 * Runs on the primary and decides which outdated pod a rolling update evicts next. Pods
 * are evicted one at a time, and all members must be normal again before the next
 * eviction. Unhealthy pods go first. The primary's own pod goes last, and transfers
 * leadership as it shuts down.
 * <p>
 * This reconciler acts only on a StatefulSet with the {@code OnDelete} update strategy.
 * The built-in rolling update continues even while a member is down, which can cost the
 * group its quorum.
 * <p>
 * A member outside the StatefulSet, such as a witness, is never evicted. It counts for
 * the quorum, so it must be normal like any other member.
 *
 * @param addresses the pod addresses
 */
record RolloutReconciler(PodAddresses addresses) {

	private static final int MIN_GROUP_SIZE = 3;

	/**
	 * Determine the next step from the current state alone, regardless of earlier steps.
	 * @param set the StatefulSet, or {@code null} if there is none
	 * @param view the replica of this pod, or {@code null} unless it is the primary
	 */
	ReconcilerAction reconcile(@Nullable ObservedStatefulSet set, @Nullable ReplicaView view) {
		if (view == null || set == null || !set.onDelete()) {
			return ReconcilerAction.NONE;
		}
		if (!set.settled()) {
			return new ReconcilerAction.Wait("set-changing",
					"The StatefulSet controller has not observed the latest change yet");
		}
		List<ObservedPod> outdated = set.pods().stream().filter(set::isOutdated).toList();
		if (outdated.isEmpty()) {
			return view.isUpgradeBlocked() ? new ReconcilerAction.Wait("upgrade-held-up",
					"All pods use the current "
							+ "template, but the group has not upgraded to the new formats. It is waiting for "
							+ view.upgradeWaitsFor())
					: ReconcilerAction.NONE;
		}
		ReconcilerAction.Wait blocker = findBlocker(set, view);
		return (blocker != null) ? blocker : next(set, view, outdated);
	}

	private ReconcilerAction.@Nullable Wait findBlocker(ObservedStatefulSet set, ReplicaView view) {
		if (view.isChanging()) {
			return new ReconcilerAction.Wait("change-under-way", view.change());
		}
		List<String> desired = this.addresses.first(set.replicas());
		List<String> pods = view.addresses()
			.stream()
			.filter((address) -> this.addresses.ordinal(address) >= 0)
			.toList();
		if (!Set.copyOf(desired).equals(Set.copyOf(pods))) {
			return new ReconcilerAction.Wait("scale-pending",
					"Some pods are outdated, but the rollout cannot start until the members " + view.addresses()
							+ " match the " + set.replicas() + " pods of the StatefulSet");
		}
		if (view.members().size() < MIN_GROUP_SIZE) {
			return new ReconcilerAction.Wait("group-too-small", "A group of " + view.members().size()
					+ " loses its quorum when one pod restarts. Delete the outdated pods manually");
		}
		for (int ordinal = 0; ordinal < set.replicas(); ordinal++) {
			ObservedPod pod = set.pod(ordinal);
			if (pod == null || pod.terminating()) {
				return new ReconcilerAction.Wait("pod-restarting",
						"Waiting for pod " + new PodName(this.addresses.set(), ordinal) + ", which is being replaced");
			}
		}
		for (Member member : view.members()) {
			if (!pods.contains(member.address()) && !(view.isCaughtUp(member) && view.isNormal(member))) {
				return new ReconcilerAction.Wait("member-not-normal", "The rollout is paused until " + member.address()
						+ " is in normal status. It is not a pod of the StatefulSet, but counts for the quorum");
			}
		}
		return null;
	}

	private ReconcilerAction next(ObservedStatefulSet set, ReplicaView view, List<ObservedPod> outdated) {
		List<ObservedPod> unhealthy = new ArrayList<>();
		ObservedPod own = null;
		for (Member member : view.members()) {
			ObservedPod pod = set.pod(this.addresses.ordinal(member.address()));
			if (member.memberId() == view.self()) {
				own = pod;
			}
			if (pod != null && (!pod.ready() || !view.isCaughtUp(member))) {
				unhealthy.add(pod);
			}
		}
		if (unhealthy.size() == 1 && view.absent() <= 1 && outdated.contains(unhealthy.getFirst())
				&& !unhealthy.getFirst().equals(own)) {
			return new ReconcilerAction.Evict(unhealthy.getFirst());
		}
		if (!unhealthy.isEmpty() || view.absent() > 0) {
			return new ReconcilerAction.Wait("member-not-normal",
					"The rollout is paused with " + outdated.size()
							+ " outdated pods until all members are in normal status; not normal: "
							+ (unhealthy.isEmpty() ? view.absent() + " members" : names(unhealthy)));
		}
		if (view.isUnderReplicated()) {
			return new ReconcilerAction.Wait("under-replicated",
					"The rollout is paused until the full members hold the entries that the witness has dropped");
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
		return new ReconcilerAction.Evict(outdated.getFirst());
	}

	private static String names(List<ObservedPod> pods) {
		return pods.stream().map((pod) -> pod.name().toString()).toList().toString();
	}

}
