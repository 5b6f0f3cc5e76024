package dev.viewstamped.internal.feature.kubernetes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;

import dev.viewstamped.internal.spi.ManagedReplica;
import dev.viewstamped.internal.spi.platform.ControllerReport;
import dev.viewstamped.internal.spi.platform.GroupControllers;
import dev.viewstamped.internal.spi.platform.PodAddresses;
import dev.viewstamped.internal.spi.platform.ReplicaView;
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
final class ClusterReconciliation implements GroupControllers {

	static final Duration RETRY_DELAY = Duration.ofSeconds(5);

	private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

	private final ManagedReplica node;

	private final Cluster cluster;

	private final BootstrapMarker marker;

	private final MembershipReconciler membership;

	private final RolloutReconciler rollout;

	private final LongSupplier nanoTime;

	private final ReconcilerStatus membershipStatus = new ReconcilerStatus("membership");

	private final ReconcilerStatus rolloutStatus = new ReconcilerStatus("rollout");

	private @Nullable PendingRequest pendingRequest;

	private long notBeforeNanos;

	ClusterReconciliation(ManagedReplica node, Cluster cluster, BootstrapMarker marker, PodAddresses addresses,
			long gracePeriodNanos, LongSupplier nanoTime) {
		this.node = node;
		this.cluster = cluster;
		this.marker = marker;
		this.membership = new MembershipReconciler(addresses, gracePeriodNanos);
		this.rollout = new RolloutReconciler(addresses);
		this.nanoTime = nanoTime;
		this.notBeforeNanos = nanoTime.getAsLong();
	}

	void reconcile() {
		this.marker.reconcile(this.node.view());
		if (isRequestInFlight() || this.nanoTime.getAsLong() - this.notBeforeNanos < 0) {
			return;
		}
		ReconcilerStatus current = this.membershipStatus;
		try {
			ReplicaView replica = ifPrimary(this.node.view());
			ObservedStatefulSet set = null;
			if (replica != null) {
				set = this.cluster.read();
				replica = ifPrimary(this.node.view());
			}
			if (!perform(this.membership.reconcile(set, replica, this.nanoTime.getAsLong()), set, current)) {
				current = this.rolloutStatus;
				perform(this.rollout.reconcile(set, replica), set, current);
			}
		}
		catch (RuntimeException ex) {
			backOff();
			current.recordFailure("api-error", "A Kubernetes API call failed: " + ex.getMessage());
		}
	}

	static @Nullable ReplicaView ifPrimary(@Nullable ReplicaView replica) {
		return (replica != null && replica.isPrimary()) ? replica : null;
	}

	private void backOff() {
		this.notBeforeNanos = this.nanoTime.getAsLong() + RETRY_DELAY.toNanos();
	}

	private boolean isRequestInFlight() {
		PendingRequest current = this.pendingRequest;
		if (current == null) {
			return false;
		}
		if (!current.response().isDone()) {
			return true;
		}
		this.pendingRequest = null;
		try {
			current.response()
				.join()
				.ifPresentOrElse(
						(refusal) -> fail(current, "refused",
								"The group refused to " + current.action() + ": " + refusal),
						() -> current.status().recordAction(current.action()));
		}
		catch (CompletionException ex) {
			fail(current, "no-answer", "No response to the request to " + current.action() + ": " + ex.getCause());
		}
		return false;
	}

	private void fail(PendingRequest request, String code, String message) {
		backOff();
		request.status().recordFailure(code, message);
	}

	/**
	 * Perform the given action.
	 * @return {@code false} if there is currently nothing to do
	 */
	private boolean perform(ReconcilerAction step, @Nullable ObservedStatefulSet set, ReconcilerStatus status) {
		switch (step) {
			case ReconcilerAction.Reconfigure change -> reconfigure(status, change,
					"start epoch " + (change.expectedEpoch() + 1) + " with the members " + change.members());
			case ReconcilerAction.Scale scale when set != null -> {
				this.cluster.scale(set, scale.replicas());
				status.recordAction(
						"scaled the StatefulSet from " + set.replicas() + " to " + scale.replicas() + " replicas");
			}
			case ReconcilerAction.Evict(var pod) -> evict(pod, status);
			case ReconcilerAction.None _, ReconcilerAction.Rest _, ReconcilerAction.Wait _,
					ReconcilerAction.Scale _ -> {
				status.recordDecision(step);
				return false;
			}
		}
		return true;
	}

	private void evict(ObservedPod pod, ReconcilerStatus status) {
		if (this.cluster.evict(pod)) {
			status.recordAction("evicted pod " + pod.name());
			return;
		}
		backOff();
		status.recordFailure("disruption-budget",
				"The disruption budget does not currently allow evicting pod " + pod.name());
	}

	private void reconfigure(ReconcilerStatus status, ReconcilerAction.Reconfigure change, String action) {
		CompletableFuture<Optional<String>> response = this.node.reconfigure(change.expectedEpoch(), change.members(),
				RESPONSE_TIMEOUT);
		this.pendingRequest = new PendingRequest(status, action, response);
		status.recordDecision(new ReconcilerAction.Wait("under-way", "Asked the group to " + action));
	}

	@Override
	public List<ControllerReport> reports() {
		return List.of(this.marker.report(), this.membershipStatus.report(), this.rolloutStatus.report());
	}

	private record PendingRequest(ReconcilerStatus status, String action,
			CompletableFuture<Optional<String>> response) {

	}

}
