package dev.viewstamped.internal.feature.kubernetes;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

import dev.viewstamped.internal.io.runtime.ControllerReport;
import dev.viewstamped.internal.io.runtime.GroupControllers;
import dev.viewstamped.internal.io.runtime.NodeReport;
import dev.viewstamped.internal.io.runtime.VrNode;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * Kubernetes reconciliation loop, which acts only on the primary. It reconfigures the
 * group, scales the StatefulSet and evicts outdated pods, one step at a time.
 * <p>
 * Each step is fenced against concurrent changes. A reconfiguration carries the expected
 * epoch. An eviction is subject to the pod's identity and the disruption budget. Updates
 * to the StatefulSet's size and to the marker carry the version that was read.
 * <p>
 * Reconciliation passes must not overlap.
 */
public final class ClusterReconciliation implements GroupControllers {

	static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(5);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

	private final VrNode node;

	private final Cluster cluster;

	private final BootstrapMarker marker;

	private final MembershipReconciler membership;

	private final RolloutReconciler rollout;

	private final LongSupplier nanoTime;

	private final ReconcilerStatus markerStatus = new ReconcilerStatus("bootstrap-marker");

	private final ReconcilerStatus membershipStatus = new ReconcilerStatus("membership");

	private final ReconcilerStatus rolloutStatus = new ReconcilerStatus("rollout");

	private @Nullable Asked asked;

	private long notBeforeNanos;

	/**
	 * Create a reconciliation loop.
	 * @param node the replica in this pod
	 * @param cluster the StatefulSet and its pods
	 * @param marker the marker that records the bootstrap of the group
	 * @param addresses the addresses of the pods
	 * @param tolerance the thresholds within which a member is considered healthy
	 * @param nanoTime a monotonic clock
	 */
	public ClusterReconciliation(VrNode node, Cluster cluster, BootstrapMarker marker, PodAddresses addresses,
			HealthThresholds tolerance, LongSupplier nanoTime) {
		this.node = node;
		this.cluster = cluster;
		this.marker = marker;
		this.membership = new MembershipReconciler(addresses, tolerance);
		this.rollout = new RolloutReconciler(addresses, tolerance);
		this.nanoTime = nanoTime;
		this.notBeforeNanos = nanoTime.getAsLong();
	}

	/**
	 * Run one reconciliation pass, which takes at most one step.
	 */
	public void round() {
		advanceMarker();
		if (isUnderWay() || this.nanoTime.getAsLong() - this.notBeforeNanos < 0) {
			return;
		}
		ReconcilerStatus current = this.membershipStatus;
		try {
			ReplicaReport replica = ifPrimary(this.node.report());
			ObservedStatefulSet set = null;
			if (replica != null) {
				set = this.cluster.read();
				replica = ifPrimary(this.node.report());
			}
			if (!take(this.membership.reconcile(set, replica, this.nanoTime.getAsLong()), set, current)) {
				current = this.rolloutStatus;
				take(this.rollout.reconcile(set, replica), set, current);
			}
		}
		catch (RuntimeException ex) {
			pause();
			current.failed("api-error", "A Kubernetes API call failed: " + ex.getMessage());
		}
	}

	static @Nullable ReplicaReport ifPrimary(NodeReport report) {
		return report.status().isPrimary() ? report.replica() : null;
	}

	private void pause() {
		this.notBeforeNanos = this.nanoTime.getAsLong() + PAUSE_AFTER_REFUSAL.toNanos();
	}

	private void advanceMarker() {
		try {
			this.markerStatus.found(this.marker.advance(this.node.report()));
		}
		catch (RuntimeException ex) {
			this.markerStatus.failed("api-error", "The marker cannot be read or written: " + ex.getMessage());
		}
	}

	/**
	 * Return whether a request to the primary is still in flight.
	 */
	private boolean isUnderWay() {
		Asked current = this.asked;
		if (current == null) {
			return false;
		}
		if (!current.answer().isDone()) {
			return true;
		}
		this.asked = null;
		current.answer().whenComplete((reply, ex) -> finish(current, reply, ex));
		return false;
	}

	private void finish(Asked current, @Nullable OperatorReply reply, @Nullable Throwable failure) {
		if (reply != null && reply.outcome() == Outcome.ACCEPTED) {
			current.status().did(current.action());
			return;
		}
		pause();
		if (reply != null) {
			current.status().failed("refused", "The group refused to " + current.action() + ": " + reply.message());
		}
		else {
			current.status().failed("no-answer", "No response to the request to " + current.action() + ": " + failure);
		}
	}

	/**
	 * Perform the given action.
	 * @return {@code false} if there is currently nothing to do
	 */
	private boolean take(ReconcilerAction step, @Nullable ObservedStatefulSet set, ReconcilerStatus status) {
		if (step instanceof ReconcilerAction.Reconfigure change) {
			ask(status, change,
					"start epoch " + (change.expectedEpoch() + 1) + " with the members " + change.members());
		}
		else if (step instanceof ReconcilerAction.Scale scale && set != null) {
			this.cluster.scale(set, scale.replicas());
			status.did("scaled the StatefulSet from " + set.replicas() + " to " + scale.replicas() + " replicas");
		}
		else if (step instanceof ReconcilerAction.Evict eviction) {
			evict(eviction.pod(), status);
		}
		else {
			status.found(step);
			return false;
		}
		return true;
	}

	private void evict(ObservedPod pod, ReconcilerStatus status) {
		if (this.cluster.evict(pod)) {
			status.did("evicted pod " + pod.name());
			return;
		}
		pause();
		status.failed("disruption-budget", "The disruption budget does not currently allow evicting pod " + pod.name());
	}

	private void ask(ReconcilerStatus status, ReconcilerAction.Reconfigure change, String action) {
		CompletableFuture<OperatorReply> answer = this.node.operate(OperatorCommand.RECONFIGURE, change.expectedEpoch(),
				change.members(), ANSWER_TIMEOUT);
		this.asked = new Asked(status, action, answer);
		status.found(new ReconcilerAction.Wait("under-way", "Asked the group to " + action));
	}

	@Override
	public List<ControllerReport> reports() {
		return List.of(this.markerStatus.report(), this.membershipStatus.report(), this.rolloutStatus.report());
	}

	private record Asked(ReconcilerStatus status, String action, CompletableFuture<OperatorReply> answer) {

	}

}
